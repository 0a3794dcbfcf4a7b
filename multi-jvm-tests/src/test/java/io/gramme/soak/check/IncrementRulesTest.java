package io.gramme.soak.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.Span;
import java.util.List;
import org.junit.jupiter.api.Test;

class IncrementRulesTest {

  private static final Key KEY = new Key(Key.Kind.CONSISTENT, 3, Key.Quorum.STRICT, "number");

  @Test
  void acceptsConcurrentIncrementsInAnyOrder() {
    assertThat(judge(counted(0, 2), counted(0, 1), counted(10, 3))).isEmpty();
  }

  @Test
  void acceptsUnknownIncrementThatCountsOnceLateOrNever() {
    for (long last : List.of(2, 3))
      assertThat(judge(failed(0, Outcome.UNKNOWN), counted(10, 1), counted(20, last))).isEmpty();
  }

  @Test
  void findsNumberThatIsReturnedTwice() {
    assertThat(judge(counted(0, 1), counted(0, 1))).containsExactly(Type.LOST);
  }

  @Test
  void findsAcknowledgedIncrementThatCountsTwice() {
    assertThat(judge(counted(0, 1), counted(10, 3))).containsExactly(Type.TWICE);
  }

  @Test
  void findsUnknownIncrementThatCountsTwice() {
    assertThat(judge(failed(0, Outcome.FAILED), counted(10, 2), counted(20, 4)))
        .containsExactly(Type.TWICE);
  }

  @Test
  void findsRejectedIncrementThatCounts() {
    assertThat(judge(failed(0, Outcome.REJECTED), counted(10, 2))).containsExactly(Type.TWICE);
  }

  @Test
  void findsSkippedNumberBeforeTheUnknownIncrement() {
    assertThat(judge(counted(0, 2), failed(10, Outcome.UNKNOWN))).containsExactly(Type.TWICE);
  }

  @Test
  void findsLowerNumberAfterHigherOne() {
    assertThat(judge(counted(0, 3), counted(4, 2), counted(8, 1)))
        .containsExactly(Type.NOT_LINEARIZABLE);
  }

  @Test
  void findsInvalidResponses() {
    assertThat(judge(counted(0, 0), failed(10, Outcome.INVALID)))
        .containsExactly(Type.NEVER_WRITTEN, Type.INVALID_RESPONSE);
  }

  static Entry counted(long begin, long number) {
    return new Entry.Increment(KEY, exchange(begin, Outcome.SUCCEEDED), number);
  }

  private static Entry failed(long begin, Outcome outcome) {
    return new Entry.Increment(KEY, exchange(begin, outcome), 0);
  }

  /** A request of five microseconds. */
  static Exchange exchange(long begin, Outcome outcome) {
    return new Exchange(1, new Span(begin, begin + 5), outcome, "");
  }

  static List<Type> judge(Entry... entries) {
    return new Verdict(List.of(entries)).violations().stream().map(Violation::type).toList();
  }
}
