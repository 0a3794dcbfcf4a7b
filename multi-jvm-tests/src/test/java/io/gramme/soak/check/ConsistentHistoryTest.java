package io.gramme.soak.check;

import static io.gramme.soak.check.Violation.Type.INVALID_RESPONSE;
import static io.gramme.soak.check.Violation.Type.NEVER_WRITTEN;
import static io.gramme.soak.check.Violation.Type.NOT_LINEARIZABLE;
import static io.gramme.soak.check.Violation.Type.REJECTED_BUT_STORED;
import static io.gramme.soak.check.Violation.Type.UNREADABLE;
import static io.gramme.soak.check.Violation.Type.UNWRITEABLE;
import static io.gramme.soak.check.Violation.Type.WRONG_EXPIRY;
import static io.gramme.soak.check.Violation.Type.WRONG_REVISION;
import static io.gramme.soak.history.Condition.NONE;
import static io.gramme.soak.history.Outcome.CONFLICT;
import static io.gramme.soak.history.Outcome.FAILED;
import static io.gramme.soak.history.Outcome.INVALID;
import static io.gramme.soak.history.Outcome.NOT_FOUND;
import static io.gramme.soak.history.Outcome.REJECTED;
import static io.gramme.soak.history.Outcome.SUCCEEDED;
import static io.gramme.soak.history.Outcome.UNKNOWN;
import static io.gramme.soak.history.Proposal.delete;
import static io.gramme.soak.history.Proposal.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.history.Condition;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.Proposal;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConsistentHistoryTest {

  private static final Condition ABSENT = revision(0);
  private static final Proposal LEASE = new Proposal("a", 2, ABSENT);

  private final SmallHistory key = SmallHistory.of(Key.Kind.CONSISTENT);

  @Test
  void acceptsEachKindOfRequestInOrder() {
    key.foundNothing().write(NOT_FOUND, delete(NONE)).stored(put("a", ABSENT), 1);
    key.write(CONFLICT, put("b", ABSENT)).found("a", 1).stored(put("c", revision(1)), 4);
    key.write(CONFLICT, delete(revision(1))).write(SUCCEEDED, delete(revision(4))).foundNothing();
    assertAccepted(key.stored(put("d", NONE), 9));
  }

  @Test
  void findsTwoWinnersOfOneCreate() {
    assertFinds(key.stored(put("a", ABSENT), 1).after(-1).stored(put("b", ABSENT), 2));
  }

  @Test
  void findsTwoWinnersOfOneCompareAndSet() {
    key.stored(put("a", NONE), 1).stored(put("b", revision(1)), 2);
    assertFinds(key.after(-1).stored(put("c", revision(1)), 3));
  }

  @Test
  void findsTwoWinnersOfOneDelete() {
    key.stored(put("a", NONE), 1).write(SUCCEEDED, delete(NONE));
    assertFinds(key.write(SUCCEEDED, delete(NONE)));
  }

  @Test
  void findsStaleReadAndNamesIt() {
    key.stored(put("a", NONE), 1).stored(put("b", NONE), 2).found("a", 1);
    assertThat(new Verdict(key.entries()).violations())
        .map(Violation::evidence)
        .containsExactly(
            "no order explains the read of a with revision 1 (n1, 0.002-0.003 s, SUCCEEDED);"
                + " the longest one ends with revision 2");
  }

  @Test
  void acceptsOldValueDuringTheWrite() {
    assertAccepted(key.stored(put("a", NONE), 1).stored(put("b", NONE), 2).after(-1).found("a", 1));
  }

  @Test
  void findsLostWriteEvenAfterLostDisk() {
    assertFinds(key.stored(put("a", NONE), 1).lostDisk().foundNothing());
  }

  @Test
  void findsDeletedValueThatReturns() {
    assertFinds(key.stored(put("a", NONE), 1).write(SUCCEEDED, delete(NONE)).found("a", 1));
  }

  @Test
  void findsConflictOfConditionThatHolds() {
    assertFinds(key.stored(put("a", NONE), 1).write(CONFLICT, put("b", revision(1))));
  }

  @Test
  void findsDeleteThatMissesTheValue() {
    assertFinds(key.stored(put("a", NONE), 1).write(NOT_FOUND, delete(NONE)));
  }

  @Test
  void acceptsUnknownWriteThatTakesEffectMuchLater() {
    key.write(UNKNOWN, put("a", NONE)).foundNothing().stored(put("b", NONE), 1);
    assertAccepted(key.found("b", 1).found("a", 2));
  }

  @Test
  void acceptsConflictThatOnlyAnUnseenWriteExplains() {
    key.stored(put("a", NONE), 1).write(FAILED, put("b", revision(1)));
    assertAccepted(key.write(CONFLICT, put("c", revision(1))).stored(put("d", NONE), 5));
  }

  @Test
  void findsReadThatGoesBackBehindUnknownWrite() {
    key.stored(put("a", NONE), 1).write(FAILED, put("b", NONE));
    assertFinds(key.found("b", 2).found("a", 1));
  }

  @Test
  void findsUnknownWriteThatSurvivesItsDefeat() {
    key.stored(put("a", NONE), 1).write(FAILED, put("b", revision(1)));
    assertFinds(key.stored(put("c", revision(1)), 2).found("b", 3));
  }

  @Test
  void findsUnknownDeleteThatTakesEffectTwice() {
    key.write(UNKNOWN, delete(NONE)).stored(put("a", NONE), 1).foundNothing();
    assertAccepted(key);
    assertFinds(key.stored(put("b", NONE), 3).foundNothing());
  }

  @Test
  void findsEffectOfUnknownDeleteBeforeItsRequest() {
    assertFinds(key.stored(put("a", NONE), 1).foundNothing().write(UNKNOWN, delete(NONE)));
  }

  @Test
  void findsValueOfWriteThatWasToChangeNothing() {
    for (Outcome outcome : List.of(CONFLICT, REJECTED)) {
      SmallHistory other = SmallHistory.of(Key.Kind.CONSISTENT);
      assertThat(other.write(outcome, put("a", ABSENT)).found("a", 1).violations())
          .containsExactly(REJECTED_BUT_STORED);
    }
  }

  @Test
  void findsEffectOfRejectedDelete() {
    assertFinds(key.stored(put("a", NONE), 1).write(REJECTED, delete(NONE)).foundNothing());
  }

  @Test
  void findsValueBeforeItsWrite() {
    assertThat(key.found("a", 1).stored(put("a", NONE), 1).violations())
        .containsExactly(NEVER_WRITTEN);
  }

  @Test
  void findsValueWithTwoRevisions() {
    assertThat(key.stored(put("a", NONE), 1).found("a", 2).violations())
        .containsExactly(WRONG_REVISION);
  }

  @Test
  void findsRevisionWithTwoValues() {
    assertThat(key.stored(put("a", NONE), 1).stored(put("b", NONE), 1).violations())
        .containsExactly(WRONG_REVISION);
  }

  @Test
  void findsRevisionThatFallsAcrossDelete() {
    key.stored(put("a", NONE), 7).write(SUCCEEDED, delete(NONE)).stored(put("b", ABSENT), 1);
    assertThat(key.violations()).containsExactly(WRONG_REVISION);
  }

  @Test
  void findsLowerRevisionThatWinsARace() {
    assertFinds(key.stored(put("a", NONE), 2).after(-1).stored(put("b", NONE), 1).found("b", 1));
  }

  @Test
  void acceptsLeaseThatEndsOnTime() {
    key.stored(LEASE, 1).after(1_900).found("a", 1).after(200).foundNothing();
    assertAccepted(key.write(CONFLICT, put("b", revision(1))).stored(put("c", ABSENT), 3));
  }

  @Test
  void findsLeaseThatIsTakenOverEarly() {
    assertThat(key.stored(LEASE, 1).after(1_500).stored(put("b", ABSENT), 2).violations())
        .containsExactly(WRONG_EXPIRY);
  }

  @Test
  void findsLeaseThatEndsLate() {
    assertThat(key.stored(LEASE, 1).after(2_500).found("a", 1).violations())
        .containsExactly(WRONG_EXPIRY);
  }

  @Test
  void findsLeaseThatReturns() {
    assertFinds(key.stored(LEASE, 1).after(2_000).foundNothing().found("a", 1));
  }

  @Test
  void findsInvalidResponse() {
    assertThat(key.write(INVALID, put("a", NONE)).violations()).containsExactly(INVALID_RESPONSE);
  }

  @Test
  void acceptsAuditWithReadsAndWrite() {
    assertAccepted(key.audit(List.of(1), it -> it.foundNothing().stored(put("a", ABSENT), 1)));
  }

  @Test
  void findsMemberThatReturnsNothingAfterHealing() {
    key.at(2).foundNothing().at(1);
    key.audit(List.of(1, 2), it -> it.foundNothing().stored(put("a", ABSENT), 1));
    assertThat(key.violations()).containsExactly(UNREADABLE);
  }

  @Test
  void findsKeyThatRejectsWritesAfterHealing() {
    key.stored(put("a", NONE), 1);
    key.audit(List.of(1), it -> it.found("a", 1).write(REJECTED, put("b", revision(1))));
    assertThat(key.violations()).containsExactly(UNWRITEABLE);
  }

  private static void assertAccepted(SmallHistory history) {
    assertThat(history.violations()).isEmpty();
    assertThat(new Verdict(history.entries()).gaps()).noneMatch(gap -> gap.contains("orders"));
  }

  private static void assertFinds(SmallHistory history) {
    assertThat(history.violations()).containsExactly(NOT_LINEARIZABLE);
  }

  private static Condition revision(long revision) {
    return new Condition(Condition.Header.TAG, revision);
  }
}
