package io.gramme.request.coordination.running;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HedgeBudgetTest {
  private final HedgeBudget budget = new HedgeBudget();

  @Test
  void allowsOneBurstAndThenAShareOfTheRequests() {
    assertThat(hedgesAfter(100_000)).isEqualTo(HedgeBudget.MAX_BURST);
    assertThat(hedgesAfter(100)).isEqualTo(5);
  }

  private long hedgesAfter(int requests) {
    for (int i = 0; i < requests; i++) budget.onRequest();
    return IntStream.range(0, requests).filter(any -> budget.take()).count();
  }
}
