package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.DAN;
import static io.gramme.cluster.ringstate.Nodes.addresses;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.PeerEndpoints;
import io.gramme.cluster.ringstate.RingRules.Accept;
import io.gramme.cluster.ringstate.RingRules.Decision;
import io.gramme.cluster.ringstate.RingRules.Refuse;
import io.gramme.core.model.Member;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanInputs;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RingRulesTest {

  private static final RingRules RULES = new RingRules(descriptor(ANN, 5));
  private static final RingState STATE = founded(ANN, BOB, CAT);
  private static final PeerAcceptance ACCEPTED = PeerAcceptance.NONE.with(BOB, "");

  @Test
  void rejectsInvalidChange() {
    assertThat(refusal(stage(RingState.BLANK, new Change.Leave(ANN)))).contains("no ring");
    assertThat(refusal(stage(STATE, new Change.Leave(DAN)))).contains("dan is not a member");
    assertThat(refusal(stage(STATE, new Change.Join(Member.of(BOB))))).contains("member");
    assertThat(refusal(stage(STATE, new Change.Join(Member.of(DAN)))))
        .contains("the address of node dan");
    RingState staged = merged(STATE, stageNewNode(STATE, new Change.Join(Member.of(DAN))));
    assertThat(refusal(stageNewNode(staged, new Change.Replace(BOB, Member.of(DAN)))))
        .contains("another staged change already adds");
    assertThat(
            refusal(
                RULES.stageNewcomer(
                    STATE, new Change.Leave(BOB), descriptor(DAN, 1), MemberSupport.EMPTY, 9)))
        .contains("does not add node dan");
  }

  @Test
  void storesAddressOfNewNodeWhileItIsStaged() {
    RingState staged = merged(STATE, stageNewNode(STATE, new Change.Join(Member.of(DAN))));
    PeerEndpoints endpoints = RULES.endpoints(staged, ACCEPTED, AddressBook.EMPTY);
    assertThat(endpoints.participants()).isEqualTo(Map.of(BOB, "bob:8098", CAT, "cat:8098"));
    assertThat(endpoints.guests()).isEqualTo(Map.of(DAN, "dan:8098"));
    RingState cleared = merged(staged, RULES.clear(staged, 10));
    assertThat(cleared.addresses()).isEqualTo(addresses(ANN, BOB, CAT));
  }

  @Test
  void rejectsCommitThatRunsTwiceOrAfterClear() {
    RingState staged = merged(STATE, stage(STATE, new Change.Leave(BOB)));
    MembershipPlan plan =
        MembershipPlan.of(
            staged.ring().orElseThrow(),
            staged.staged().inOrder(),
            new PlanInputs(new TreeMap<>(), 0));
    RingState committed = merged(staged, RULES.commit(staged, plan, plan.id(), true, 10));
    for (RingState later : List.of(committed, merged(staged, RULES.clear(staged, 10))))
      assertThat(refusal(RULES.commit(later, plan, plan.id(), true, 11))).contains("outdated");
  }

  @Test
  void ringIsAsCreatedUntilMemberStartsAgain() {
    List<NodeDescriptor> founders = List.of(descriptor(ANN, 5), descriptor(BOB, 1));
    RingState created = merged(RingState.BLANK, RULES.create(RingState.BLANK, founders, 8, 2));
    assertThat(created.isAsCreated()).isTrue();
    assertThat(merged(created, RULES.withAddress(created, descriptor(BOB, 2))).isAsCreated())
        .isFalse();
  }

  @Test
  void rejectsInvalidNewRing() {
    assertThat(refusal(RULES.create(RingState.BLANK, List.of(descriptor(BOB, 1)), 8, 2)))
        .contains("must contain node ann");
    assertThat(refusal(RULES.create(RingState.BLANK, List.of(descriptor(ANN, 1)), 7, 2)))
        .contains("power of two");
  }

  /** A node must not continue to serve if another one took its id while it was away. */
  @Test
  void rejectsNodeWhenLaterStartIsKnown() {
    RingState withLaterStart =
        STATE.merge(
            RULES.withAddress(STATE, new NodeDescriptor(ANN, 100, "", "x:1", "other", 6)).delta());
    assertThat(RULES.membershipStatus(withLaterStart, ACCEPTED, "").kind())
        .isEqualTo(MembershipStatus.Kind.REFUSED);
    assertThat(RULES.endpoints(withLaterStart, ACCEPTED, AddressBook.EMPTY).mayJoin()).isFalse();
    assertThat(RULES.membershipStatus(STATE, ACCEPTED, "").mayServe()).isTrue();
  }

  @Test
  void onlyAcceptedParticipantMayJoinCluster() {
    assertThat(mayJoin(STATE, PeerAcceptance.NONE)).isFalse();
    assertThat(mayJoin(STATE, ACCEPTED)).isTrue();
    assertThat(mayJoin(STATE, ACCEPTED.with(CAT, "no"))).isFalse();
    assertThat(mayJoin(founded(ANN), PeerAcceptance.NONE)).isTrue();
    assertThat(mayJoin(founded(BOB, CAT), ACCEPTED)).isFalse();
    assertThat(mayJoin(RingState.BLANK, ACCEPTED)).isFalse();
  }

  @Test
  void nodeThatHasLeftIsNoMember() {
    RingVersion without =
        STATE
            .ring()
            .orElseThrow()
            .version()
            .next(BOB, 1, List.of(Member.of(BOB), Member.of(CAT)), RingProgress.none(STATE.root()));
    RingState leaving = STATE.merge(RingDelta.about(STATE.root()).with(without));
    assertThat(RULES.membershipStatus(leaving, ACCEPTED, "").kind())
        .as("until all partitions have settled")
        .isEqualTo(MembershipStatus.Kind.MEMBER);
    assertThat(RULES.membershipStatus(founded(BOB, CAT), ACCEPTED, "").kind())
        .isEqualTo(MembershipStatus.Kind.NOT_A_MEMBER);
    assertThat(RULES.membershipStatus(RingState.BLANK, PeerAcceptance.NONE, "waits"))
        .isEqualTo(new MembershipStatus(MembershipStatus.Kind.NO_RING, "waits"));
  }

  @Test
  void objectionEndsWhenPeerAcceptsOrIsReplacedByAcceptingPeer() {
    PeerAcceptance refused = PeerAcceptance.NONE.with(CAT, "no");
    assertThat(refused.withReachable(Set.of()).refusal()).contains("no");
    assertThat(refused.with(BOB, "").refusal()).contains("no");
    assertThat(refused.with(BOB, "").withReachable(Set.of(BOB, CAT)).refusal()).contains("no");
    assertThat(refused.with(BOB, "").withReachable(Set.of(BOB)).refusal()).isEmpty();
    assertThat(refused.with(CAT, "").isAccepted()).isTrue();
  }

  @Test
  void exceedsLaterStartOfOwnBookOrOfObjectionUnlessItIsDuplicate() {
    AddressBook later = AddressBook.EMPTY.with(ANN, descriptor(ANN, 900).address());
    RingState known = STATE.merge(RingDelta.about(STATE.root()).with(later));
    AddressBook none = AddressBook.EMPTY;
    // The words of version 0.5.0.
    PeerAcceptance stale =
        PeerAcceptance.NONE.with(
            BOB,
            "node ann was last seen at h:1 with start 1000, and this is start 5: an older incarnation, from another data directory");
    assertThat(RULES.startToExceed(STATE, ACCEPTED, none)).isEmpty();
    assertThat(RULES.startToExceed(known, PeerAcceptance.NONE, none)).hasValue(900);
    assertThat(RULES.startToExceed(RingState.BLANK, PeerAcceptance.NONE, later)).hasValue(900);
    assertThat(RULES.startToExceed(known, stale, none)).hasValue(1000);
    assertThat(RULES.startToExceed(known, stale.with(CAT, "node ann runs already at h:1"), none))
        .isEmpty();
  }

  private static boolean mayJoin(RingState state, PeerAcceptance acceptance) {
    return RULES.endpoints(state, acceptance, AddressBook.EMPTY).mayJoin();
  }

  private static Decision stage(RingState state, Change change) {
    return RULES.stage(state, change, 9);
  }

  private static Decision stageNewNode(RingState state, Change change) {
    return RULES.stageNewcomer(state, change, descriptor(DAN, 1), MemberSupport.EMPTY, 9);
  }

  private static RingState merged(RingState state, Decision decision) {
    return state.merge(((Accept) decision).delta());
  }

  private static String refusal(Decision decision) {
    return String.join("; ", ((Refuse) decision).reasons());
  }
}
