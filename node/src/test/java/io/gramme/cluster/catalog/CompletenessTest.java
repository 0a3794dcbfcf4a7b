package io.gramme.cluster.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CompletenessTest {
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final long OWN = 7;
  private static final long OTHER = 8;

  private final Completeness partial = Completeness.atStart(false).onRing(Set.of(BOB, CAT), OWN);
  private final Completeness whole = Completeness.atStart(true).onRing(Set.of(BOB, CAT), OWN);

  @Test
  void isCompleteWhenMemberWithWholeJournalHasSameCatalog() {
    for (Completeness each : Set.of(partial, whole)) {
      assertThat(each.isComplete()).isFalse();
      assertThat(each.onDigest(BOB, OTHER, false, OWN).isComplete()).isFalse();
      assertThat(each.onDigest(BOB, OWN, false, OWN).isComplete()).isTrue();
    }
  }

  @Test
  void staysPartialWhenOnlyAnotherPartialCatalogIsEqual() {
    Completeness twice = partial.onDigest(BOB, OWN, true, OWN).onDigest(BOB, OWN, true, OWN);
    assertThat(twice.isComplete()).isFalse();
    assertThat(twice.onDigest(CAT, OTHER, true, OWN).isComplete()).isFalse();
  }

  @Test
  void isCompleteWhenAllMembersHaveSamePartialCatalog() {
    Completeness first = partial.onDigest(BOB, OWN, true, OWN);
    assertThat(first.onDigest(CAT, OWN, true, OWN).isComplete()).isTrue();
    assertThat(first.onDigest(BOB, OTHER, false, OWN).onDigest(CAT, OWN, true, OWN).isComplete())
        .as("a member has another catalog by now")
        .isFalse();
  }

  @Test
  void isCompleteWhenSilentMembersAreRemoved() {
    assertThat(partial.onRing(Set.of(), OWN).isComplete()).isTrue();
    assertThat(partial.onDigest(BOB, OWN, true, OWN).onRing(Set.of(BOB), OWN).isComplete())
        .isTrue();
  }

  @Test
  void ignoresNodesOutsideTheRing() {
    assertThat(partial.onDigest(new NodeId("dan"), OWN, false, OWN)).isEqualTo(partial);
    Completeness withoutRing = Completeness.atStart(false);
    assertThat(withoutRing.onDigest(BOB, OWN, false, OWN)).isEqualTo(withoutRing);
  }

  @Test
  void endsOnlyWaitOfWholeJournalAtTimeout() {
    assertThat(whole.onTimeout(Set.of()).isComplete()).isTrue();
    assertThat(partial.onTimeout(Set.of()).isComplete()).isFalse();
  }

  @Test
  void waitsLongerForReachableMemberThatCanConfirm() {
    Completeness waiting = whole;
    for (int i = 0; i < Completeness.MAX_TIMEOUTS; i++) {
      assertThat(waiting.isComplete()).isFalse();
      waiting = waiting.onTimeout(Set.of(BOB));
    }
    assertThat(waiting.isComplete()).isTrue();
    assertThat(whole.onDigest(BOB, OTHER, true, OWN).onTimeout(Set.of(BOB)).isComplete()).isTrue();
  }

  @Test
  void treatsWholeJournalWithoutRingAsPartial() {
    assertThat(Completeness.atStart(true).onNoRing().onRing(Set.of(BOB, CAT), OWN))
        .isEqualTo(partial);
  }

  @Test
  void isCompleteInNewRingAsSoonAsRingIsKnown() {
    Completeness created = Completeness.atStart(false).onNothingToReceive();
    assertThat(created.isComplete()).isFalse();
    assertThat(created.onRing(Set.of(BOB, CAT), OWN).isComplete()).isTrue();
  }
}
