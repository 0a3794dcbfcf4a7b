package io.gramme.bench.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.bench.failover.WriteHistory.Write;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class WriteHistoryTest {

  private static final WriteHistory HISTORY =
      new WriteHistory(
          List.of(new Write("a", 0), new Write("b", 103), new Write("c", 110), new Write("d", 116)),
          120);

  @Test
  void findsLongestGapAfterTheFault() {
    assertThat(HISTORY.longestGapAfter(100)).hasNanos(7);
    assertThat(HISTORY.longestGapAfter(90)).hasNanos(13);
  }

  @Test
  void extendsGapOverLostWritesAndToTheEnd() {
    assertThat(HISTORY.without(Set.of("c")).longestGapAfter(100)).hasNanos(13);
    assertThat(HISTORY.without(Set.of("c", "d")).longestGapAfter(100)).hasNanos(17);
  }
}
