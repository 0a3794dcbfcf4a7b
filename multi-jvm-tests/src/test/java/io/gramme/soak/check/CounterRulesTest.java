package io.gramme.soak.check;

import static io.gramme.soak.check.SmallHistory.count;
import static io.gramme.soak.check.SmallHistory.of;
import static io.gramme.soak.check.Violation.Type.LOST;
import static io.gramme.soak.check.Violation.Type.NEVER_WRITTEN;
import static io.gramme.soak.check.Violation.Type.TWICE;
import static io.gramme.soak.history.Change.increment;
import static io.gramme.soak.history.Key.Kind.COUNTER;
import static io.gramme.soak.history.Key.Kind.MAP;
import static io.gramme.soak.history.Outcome.REJECTED;
import static io.gramme.soak.history.Outcome.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CounterRulesTest {

  @Test
  void acceptsUnansweredIncrementWithOrWithoutEffect() {
    assertThat(
            of(COUNTER)
                .acknowledged(increment(1), increment(-8))
                .write(UNKNOWN, increment(64))
                .audit(count(-7))
                .violations())
        .isEmpty();
    assertThat(
            of(COUNTER)
                .acknowledged(increment(1), increment(-8))
                .write(UNKNOWN, increment(64))
                .audit(count(57))
                .violations())
        .isEmpty();
  }

  @Test
  void findsLostIncrement() {
    assertThat(
            of(COUNTER)
                .acknowledged(increment(1), increment(-8))
                .write(UNKNOWN, increment(64))
                .audit(count(56))
                .violations())
        .containsExactly(LOST);
  }

  @Test
  void findsLostDecrement() {
    assertThat(
            of(COUNTER)
                .acknowledged(increment(1), increment(-8))
                .write(UNKNOWN, increment(64))
                .audit(count(1))
                .violations())
        .containsExactly(LOST);
  }

  @Test
  void findsRepeatedIncrementWithinTheRangeOfPossibleCounts() {
    assertThat(
            of(COUNTER)
                .acknowledged(increment(1), increment(-8))
                .write(UNKNOWN, increment(64))
                .read(count(-6))
                .violations())
        .containsExactly(TWICE);
  }

  @Test
  void findsIncrementThatCountsAlthoughTheClientMayRepeatIt() {
    assertThat(
            of(COUNTER)
                .write(REJECTED, increment(1))
                .acknowledged(increment(8))
                .audit(count(9))
                .violations())
        .containsExactly(NEVER_WRITTEN);
  }

  @Test
  void findsRepeatedIncrementInMap() {
    assertThat(of(MAP).acknowledged(increment(1)).audit(count(2)).violations())
        .containsExactly(TWICE);
  }
}
