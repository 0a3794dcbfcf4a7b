package io.gramme.bench.load;

import static io.gramme.bench.load.AtomicCounter.Attempt.ADDED;
import static io.gramme.bench.load.AtomicCounter.Attempt.CONFLICT;
import static io.gramme.bench.load.AtomicCounter.Attempt.FAILED;
import static io.gramme.bench.load.AtomicCounter.Attempt.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.bench.load.AtomicCounter.Attempt;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class ContentionTest {

  private static final List<Map<Attempt, Long>> CLIENTS =
      List.of(Map.of(ADDED, 3L, CONFLICT, 9L), Map.of(ADDED, 2L, UNKNOWN, 1L, FAILED, 4L));

  @Test
  void countIsRightBetweenAcknowledgedAndPossibleAdditions() {
    assertThat(LongStream.range(0, 20).filter(it -> new Contention(CLIENTS, it).isCountRight()))
        .containsExactly(5L, 6L);
  }

  @Test
  void clientStarvesWhenItHasOnlyConflicts() {
    assertThat(new Contention(CLIENTS, 5).hasStarvedClient()).isFalse();
    assertThat(new Contention(List.of(Map.of(ADDED, 5L), Map.of(CONFLICT, 5L)), 5))
        .matches(Contention::hasStarvedClient);
  }
}
