package io.gramme.service.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChosenDeletesTest {

  private static final List<Key> KEYS =
      IntStream.range(0, 40).mapToObj(i -> Key.of("shop", "k" + i)).toList();

  @Test
  void confirmsKeysThatAllReadAsAbsent() {
    assertThat(confirmWithLast(found(new Tombstone()))).isTrue();
  }

  @Test
  void confirmsNothingWhenADeleteHasLostOrAReadFails() {
    assertThat(confirmWithLast(found(Value.text("tea")))).isFalse();
    assertThat(confirmWithLast(new ReadOutcome.Refused(new Refusal.TimedOut()))).isFalse();
  }

  private static boolean confirmWithLast(ReadOutcome last) {
    return new ChosenDeletes(key ->
        CompletableFuture.completedStage(
            key.equals(KEYS.get(KEYS.size() - 1)) ? last : new ReadOutcome.NotFound()))
        .confirm(KEYS)
        .toCompletableFuture()
        .join();
  }

  private static ReadOutcome found(Payload payload) {
    var version = new Version(new Dot(1, 1), HybridTime.ofMillis(1), VersionVector.EMPTY, payload);
    return new ReadOutcome.Found(Siblings.of(version), Context.NONE);
  }
}
