package io.gramme.soak.check;

import static io.gramme.soak.check.SmallHistory.count;
import static io.gramme.soak.check.SmallHistory.delete;
import static io.gramme.soak.check.SmallHistory.put;
import static io.gramme.soak.check.SmallHistory.values;
import static io.gramme.soak.check.Violation.Type.GONE_WITHOUT_CAUSE;
import static io.gramme.soak.check.Violation.Type.INVALID_RESPONSE;
import static io.gramme.soak.check.Violation.Type.MIRROR_DIFFERS;
import static io.gramme.soak.check.Violation.Type.NEVER_WRITTEN;
import static io.gramme.soak.check.Violation.Type.NOT_LINEARIZABLE;
import static io.gramme.soak.history.Outcome.GONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.soak.history.Change;
import io.gramme.soak.history.Condition;
import io.gramme.soak.history.Event;
import io.gramme.soak.history.FaultKind;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.Proposal;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FeedHistoryTest {

  private final SmallHistory three = SmallHistory.of(Key.Kind.SIBLINGS);
  private final SmallHistory one = new SmallHistory(Key.Kind.SIBLINGS, 1, Key.Quorum.SLOPPY);
  private final SmallHistory weak = new SmallHistory(Key.Kind.SIBLINGS, 3, Key.Quorum.ONE);
  private final SmallHistory consistent = SmallHistory.of(Key.Kind.CONSISTENT);

  @Test
  void acceptsEventsThatRepeatAndGoBackWhenTheLastIsCurrent() {
    three.acknowledged(put("a"), put("b", "a"));
    three.event(values("b")).event(values("a")).event(values("b")).event(values("b"));
    assertThat(three.mirrorAudit(values("b")).violations()).isEmpty();
  }

  @Test
  void findsMissedWrite() {
    three.acknowledged(put("a")).page().mirrorAudit(values("a"));
    assertThat(three.violations()).containsExactly(MIRROR_DIFFERS);
  }

  @Test
  void findsMissedDeleteAlsoAfterALostDisk() {
    three.acknowledged(put("a")).event(values("a")).acknowledged(delete("a")).lostDisk();
    assertThat(three.mirrorAudit(values()).violations()).containsExactly(MIRROR_DIFFERS);
  }

  @Test
  void findsMissedIncrement() {
    SmallHistory counter = SmallHistory.of(Key.Kind.COUNTER).acknowledged(Change.increment(1));
    assertThat(counter.mirrorAudit(count(1)).violations()).containsExactly(MIRROR_DIFFERS);
  }

  @Test
  void findsStaleLastEventAlthoughALaterRoundCorrectsIt() {
    three.acknowledged(put("a"), put("b", "a")).event(values("b")).event(values("a"));
    three.mirrorAudit(values("b")).event(values("b")).mirrorAudit(values("b"));
    assertThat(three.violations()).containsExactly(MIRROR_DIFFERS);
  }

  @Test
  void acceptsWriteThatTheRingItselfLoses() {
    weak.acknowledged(put("a")).event(values("a")).lostDisk().mirrorAudit(values());
    assertThat(weak.violations()).isEmpty();
  }

  @Test
  void findsMissedDeleteWithOneAcknowledgementWhenItFollowsTheLostDisk() {
    weak.acknowledged(put("a")).event(values("a")).lostDisk().acknowledged(delete("a"));
    assertThat(weak.mirrorAudit(values()).violations()).containsExactly(MIRROR_DIFFERS);
  }

  @Test
  void findsMissing410WhenTheOnlyReplicaIsLost() {
    one.acknowledged(put("a")).event(values("a")).lostDisk().page().mirrorAudit(values());
    assertThat(one.violations()).containsExactly(MIRROR_DIFFERS);
  }

  @Test
  void beginningReplacesTheMirror() {
    one.acknowledged(put("a")).event(values("a")).lostDisk().failedPage(GONE).beginning(Map.of());
    assertThat(one.mirrorAudit(values()).violations()).isEmpty();
  }

  @Test
  void finds410AfterFaultsThatLoseNoLog() {
    one.page().fault(FaultKind.KILL).fault(FaultKind.PARTITION).fault(FaultKind.JOIN);
    assertThat(one.failedPage(GONE).lostDisk().violations()).containsExactly(GONE_WITHOUT_CAUSE);
  }

  @Test
  void accepts410AfterAJoinWhenTheCursorIsOld() {
    one.page().fault(FaultKind.JOIN).after(130_000).failedPage(GONE);
    assertThat(one.violations()).isEmpty();
  }

  @Test
  void accepts410OfThreeReplicasOnlyAfterTwoLostLogs() {
    three.lostDisk().failedPage(GONE).fault(FaultKind.LEAVE).failedPage(GONE);
    assertThat(three.violations()).containsExactly(GONE_WITHOUT_CAUSE);
  }

  @Test
  void finds410WhenAnAuditFollowsTheLostLog() {
    one.lostDisk().mirrorAudit(values()).failedPage(GONE);
    assertThat(one.violations()).containsExactly(GONE_WITHOUT_CAUSE);
  }

  @Test
  void acceptsFailedPageButNoInvalidOne() {
    three.failedPage(Outcome.FAILED).failedPage(Outcome.UNKNOWN).failedPage(Outcome.INVALID);
    assertThat(three.violations()).containsExactly(INVALID_RESPONSE);
  }

  @Test
  void findsEventThatNoWriteExplains() {
    three.acknowledged(put("a")).event(values("z")).page(new Event("other", values(), false));
    assertThat(three.violations()).containsExactly(NEVER_WRITTEN, NEVER_WRITTEN);
  }

  @Test
  void findsConsistentKeyThatGoesBack() {
    consistent.stored(plain("a"), 1).stored(plain("b"), 2);
    consistent.event(values("a")).event(values("b")).event(values("b"));
    assertThat(consistent.violations()).isEmpty();
    assertThat(consistent.event(values("a")).violations()).containsExactly(NOT_LINEARIZABLE);
  }

  @Test
  void findsEventOfARejectedConsistentWrite() {
    consistent.write(Outcome.REJECTED, plain("a")).event(values("a"));
    assertThat(consistent.violations()).containsExactly(NEVER_WRITTEN);
  }

  @Test
  void acceptsLeaseWhoseExpiryHasNotArrived() {
    consistent.stored(new Proposal("a", 1, Condition.NONE), 1);
    consistent.page(new Event("cart", values("a"), true)).after(2_000).mirrorAudit(values());
    assertThat(consistent.violations()).isEmpty();
  }

  private static Proposal plain(String value) {
    return Proposal.put(value, Condition.NONE);
  }
}
