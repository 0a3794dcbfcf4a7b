package io.gramme.simulation.consensus;

import static io.gramme.simulation.consensus.Operation.Condition.ABSENT;
import static io.gramme.simulation.consensus.Operation.Condition.NONE;
import static io.gramme.simulation.consensus.Operation.Condition.PRESENT;
import static io.gramme.simulation.consensus.Operation.Condition.ofRevision;
import static io.gramme.simulation.consensus.Operation.NO_VALUE;
import static io.gramme.simulation.consensus.Operation.Result.CONDITION_FAILED;
import static io.gramme.simulation.consensus.Operation.Result.DONE;
import static io.gramme.simulation.consensus.Operation.Result.REFUSED;
import static io.gramme.simulation.consensus.Operation.Result.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.simulation.consensus.Operation.Condition;
import io.gramme.simulation.consensus.Operation.Kind;
import io.gramme.simulation.consensus.Operation.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each operation lasts 9 ms, so operations at 0 and 5 overlap, and those at 0 and 10 do not. */
class LinearizabilityTest {

  private static final long CLOCK_DIFFERENCE = 100;
  private static final String NO_ORDER = "not linearizable";

  private static final Operation ANN = put(0, "ann", NONE, DONE, 1);
  private static final Operation LEASE =
      Operation.of(Kind.PUT, ABSENT, "ann", 1_000, 0).ended(DONE, 1, 9);

  @Test
  void acceptsEitherOrderOfOverlappingOperations() {
    accepts(ANN, absent(5));
    accepts(ANN, get(5, "ann", 1));
  }

  @Test
  void rejectsStaleRead() {
    rejects(NO_ORDER, ANN, absent(10));
    rejects(NO_ORDER, ANN, put(10, "bob", NONE, DONE, 2), get(20, "ann", 1));
  }

  @Test
  void rejectsReadOfLaterOrInventedValue() {
    rejects(NO_ORDER, get(0, "ann", 1), put(10, "ann", NONE, DONE, 1));
    rejects("no client wrote", get(0, "ann", 1));
  }

  @Test
  void acceptsOnlyOneWinnerOfCondition() {
    Operation winner = put(10, "bob", ofRevision(1), DONE, 2);
    accepts(ANN, winner, put(10, "cat", ofRevision(1), CONDITION_FAILED, 0));
    rejects(NO_ORDER, ANN, winner, put(10, "cat", ofRevision(1), DONE, 3));
    rejects(NO_ORDER, put(0, "ann", ABSENT, DONE, 1), put(0, "bob", ABSENT, DONE, 2));
  }

  @Test
  void rejectsFailureOfConditionThatHolds() {
    rejects(NO_ORDER, put(0, "ann", ABSENT, CONDITION_FAILED, 0));
    rejects(NO_ORDER, ANN, put(10, "bob", ofRevision(1), CONDITION_FAILED, 0));
    rejects(NO_ORDER, ANN, put(10, "bob", PRESENT, CONDITION_FAILED, 0));
  }

  @Test
  void requiresValueForDelete() {
    accepts(delete(0, CONDITION_FAILED, 0));
    rejects(NO_ORDER, delete(0, DONE, 1));
    rejects(NO_ORDER, ANN, delete(10, CONDITION_FAILED, 0));
  }

  @Test
  void rejectsEffectOfWriteThatChangedNothing() {
    rejects("failed write took effect", put(0, "ann", NONE, REFUSED, 0), get(10, "ann", 1));
    rejects(
        "failed write took effect", put(0, "ann", ABSENT, CONDITION_FAILED, 0), get(10, "ann", 1));
    rejects(NO_ORDER, ANN, delete(10, REFUSED, 0), absent(20));
  }

  @Test
  void acceptsUnknownWriteLateOrNever() {
    Operation unknown = put(0, "ann", NONE, UNKNOWN, 0);
    accepts(unknown, absent(10));
    accepts(unknown, absent(10), get(20, "ann", 1));
    accepts(unknown, put(10, "bob", ABSENT, CONDITION_FAILED, 0));
  }

  @Test
  void rejectsUnknownWriteThatTakesEffectTwiceOrIsUndone() {
    Operation unknown = put(0, "ann", NONE, UNKNOWN, 0);
    rejects(NO_ORDER, unknown, get(10, "ann", 1), absent(20));
    rejects(NO_ORDER, unknown, delete(10, DONE, 2), delete(20, DONE, 4));
    rejects("two revisions", unknown, get(10, "ann", 1), get(20, "ann", 3));
  }

  @Test
  void rejectsUnknownWriteWhoseConditionIsDefeated() {
    rejects(
        NO_ORDER,
        ANN,
        put(10, "bob", ofRevision(1), UNKNOWN, 0),
        put(20, "cat", ofRevision(1), DONE, 2),
        get(30, "bob", 3));
  }

  @Test
  void requiresRevisionsToGrowAlsoAcrossDeletes() {
    Operation fifth = put(0, "ann", NONE, DONE, 5);
    accepts(fifth, delete(10, DONE, 0), put(20, "bob", ABSENT, DONE, 7));
    rejects(NO_ORDER, fifth, delete(10, DONE, 0), put(20, "bob", ABSENT, DONE, 5));
    rejects(NO_ORDER, fifth, put(5, "bob", NONE, DONE, 4), get(20, "bob", 4));
    rejects(NO_ORDER, fifth, put(10, "bob", NONE, UNKNOWN, 0), get(20, "bob", 4));
  }

  @Test
  void endsLeaseAtItsTimeWithinClockDifference() {
    accepts(LEASE, absent(900));
    accepts(LEASE, get(1_100, "ann", 1));
    rejects(NO_ORDER, LEASE, absent(880));
    rejects(NO_ORDER, LEASE, get(1_120, "ann", 1));
  }

  @Test
  void rejectsReturnOfExpiredLease() {
    accepts(LEASE, get(950, "ann", 1), absent(960));
    rejects(NO_ORDER, LEASE, absent(950), get(960, "ann", 1));
    rejects(NO_ORDER, LEASE, absent(950), put(960, "bob", ofRevision(1), DONE, 2));
    rejects(
        NO_ORDER,
        LEASE,
        put(20, "bob", ofRevision(1), UNKNOWN, 0),
        absent(950),
        get(960, "bob", 2));
  }

  @Test
  void decidesHistoryWithManyUnknownWrites() {
    List<Operation> history = new ArrayList<>();
    for (int i = 1; i <= 40; i++) {
      history.add(put(20 * i, "lost" + i, NONE, UNKNOWN, 0));
      history.add(put(20 * i + 10, "kept" + i, NONE, DONE, i));
    }
    history.add(absent(1_000));
    rejects(NO_ORDER, history.toArray(Operation[]::new));
  }

  private static void accepts(Operation... history) {
    assertThat(violation(history)).isEmpty();
  }

  private static void rejects(String why, Operation... history) {
    assertThat(violation(history).orElse("accepted")).contains(why);
  }

  private static Optional<String> violation(Operation... history) {
    return Linearizability.violation(List.of(history), CLOCK_DIFFERENCE);
  }

  private static Operation put(long at, String value, Condition on, Result result, long revision) {
    return Operation.of(Kind.PUT, on, value, 0, at).ended(result, revision, at + 9);
  }

  private static Operation delete(long at, Result result, long revision) {
    return Operation.of(Kind.DELETE, NONE, NO_VALUE, 0, at).ended(result, revision, at + 9);
  }

  private static Operation get(long at, String value, long revision) {
    return Operation.of(Kind.GET, NONE, NO_VALUE, 0, at).returned(value, revision, at + 9);
  }

  private static Operation absent(long at) {
    return get(at, NO_VALUE, 0);
  }
}
