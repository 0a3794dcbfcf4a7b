package io.gramme.request.coordination.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.DisputedTime;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.NodeTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.ReadOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockGuardTest {

  private static final Value PLAIN = Value.text("tea");
  private static final Value SESSION = PLAIN.expiring(new Expiry.At(500));

  private final ClockGuard guard = new ClockGuard(new DisputedTime(1_000));

  @Test
  void rejectsOnlyValuesWithLifetime() {
    assertThat(List.of(PLAIN, SESSION, new Tombstone()))
        .filteredOn(guard::rejects)
        .singleElement()
        .isEqualTo(SESSION);
  }

  @Test
  void returnsOnlyValuesWithoutLifetime() {
    List<ReadOutcome> outcomes = new ArrayList<>();
    List.of(found(PLAIN), found(SESSION)).forEach(guard.guarding(outcomes::add));
    assertThat(outcomes)
        .containsExactly(found(PLAIN), new ReadOutcome.Refused(ClockGuard.DISPUTED));
  }

  @Test
  void agesTokensByEarliestTime() {
    var ahead =
        new NodeTime() {
          @Override
          public long getAsLong() {
            return 150_000;
          }

          @Override
          public long earliestMillis() {
            return 30_000;
          }
        };
    assertThat(new ClockGuard(ahead).reapableBeforeMillis(Duration.ofSeconds(10)))
        .isEqualTo(20_000);
  }

  private static ReadOutcome found(Value value) {
    var version = new Version(new Dot(7, 1), HybridTime.ofMillis(1), VersionVector.EMPTY, value);
    return new ReadOutcome.Found(Siblings.of(version), Context.NONE);
  }
}
