package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.DAN;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.Peers.Peer;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.RingRules.Accept;
import io.gramme.cluster.ringstate.RingRules.Decision;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanInputs;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SearchRulesTest {

  private static final NodeDescriptor SELF = descriptor(ANN, 5);
  private static final NodeDescriptor MOVED =
      new NodeDescriptor(ANN, 100, "", "new:1", "disk-of-ann", 5);
  private static final SearchRules RULES = new SearchRules(SELF, List.of("ann:8098", "new:1"));
  private static final RingState STATE = founded(ANN, BOB, CAT);
  private static final PeerAcceptance ACCEPTED = PeerAcceptance.NONE.with(BOB, "");
  private static final Peers WITH_BOB = new Peers(Map.of(BOB, new Peer(BOB, "", true)));

  @Test
  void searchesForMembersAtSeedsAndOwnEarlierAddress() {
    assertThat(RULES.addressesOfMovedMembers(STATE, WITH_BOB)).containsExactly("new:1");
    assertThat(new SearchRules(MOVED, RULES.seeds()).addressesOfMovedMembers(STATE, WITH_BOB))
        .containsExactly("ann:8098");
  }

  @Test
  void searchesAtAllAddressesOnlyAfterMoveWithoutSeeds() {
    assertThat(new SearchRules(SELF, List.of()).addressesOfMovedMembers(STATE, WITH_BOB)).isEmpty();
    assertThat(new SearchRules(MOVED, List.of()).addressesOfMovedMembers(STATE, WITH_BOB))
        .containsExactly("ann:8098", "bob:8098", "cat:8098");
  }

  @Test
  void searchesAtAllAddressesWhileItUsesNoPeer() {
    assertThat(RULES.addressesOfMovedMembers(STATE, Peers.NONE))
        .containsExactly("new:1", "bob:8098", "cat:8098");
  }

  @Test
  void searchesUntilAllMembersAreReachable() {
    Peers one = new Peers(Map.of(BOB, new Peer(BOB, "", true), CAT, new Peer(CAT, "", false)));
    assertThat(RULES.addressesOfMovedMembers(STATE, one)).isNotEmpty();
    assertThat(RULES.addressesOfMovedMembers(founded(ANN, BOB), WITH_BOB)).isEmpty();
    assertThat(RULES.addressesOfMovedMembers(founded(ANN), Peers.NONE)).isEmpty();
    assertThat(RULES.addressesOfMovedMembers(RingState.BLANK, Peers.NONE)).isEmpty();
  }

  @Test
  void searchesAtMembersThatAnswerWithLaterVersionOfItsRing() {
    long epoch = STATE.ring().orElseThrow().version().epoch();
    RingIdentity own = STATE.identity();
    List<ProbeAnswer> others =
        List.of(
            answer(CAT, epoch, own),
            answer(CAT, epoch + 1, founded(CAT).identity()),
            answer(DAN, epoch + 1, own));
    List<ProbeAnswer> later = List.of(answer(BOB, epoch + 1, own));

    assertThat(RULES.addressesOfLaterRing(STATE, later, Peers.NONE, ACCEPTED))
        .containsExactly("bob:8098");
    assertThat(RULES.addressesOfLaterRing(STATE, others, Peers.NONE, ACCEPTED)).isEmpty();
    assertThat(RULES.addressesOfLaterRing(RingState.BLANK, later, Peers.NONE, ACCEPTED)).isEmpty();
  }

  @Test
  void searchesAtSilentMembersWhileItLeaves() {
    RingRules ring = new RingRules(SELF);
    RingState staged = merged(STATE, ring.stage(STATE, new Change.Leave(ANN), 9));
    PlanInputs inputs = new PlanInputs(new TreeMap<>(), 0);
    MembershipPlan plan =
        MembershipPlan.of(staged.ring().orElseThrow(), staged.staged().inOrder(), inputs);
    RingState leaving = merged(staged, ring.commit(staged, plan, plan.id(), true, 10));
    Peer bob = new Peer(BOB, "", true);
    Peers both = new Peers(Map.of(BOB, bob, CAT, new Peer(CAT, "", true)));
    Peers one = new Peers(Map.of(BOB, bob, CAT, new Peer(CAT, "", false)));
    PeerAcceptance byBoth = ACCEPTED.with(CAT, "");

    assertThat(RULES.addressesOfLaterRing(leaving, List.of(), both, byBoth)).isEmpty();
    assertThat(RULES.addressesOfLaterRing(leaving, List.of(), one, byBoth))
        .containsExactly("cat:8098");
    assertThat(RULES.addressesOfLaterRing(leaving, List.of(), both, ACCEPTED))
        .containsExactly("cat:8098");
    assertThat(RULES.addressesOfLaterRing(staged, List.of(), one, ACCEPTED)).isEmpty();
  }

  private static ProbeAnswer answer(NodeId id, long epoch, RingIdentity ring) {
    return new ProbeAnswer(
        id,
        1,
        "",
        "",
        0,
        "",
        "",
        epoch,
        ring,
        FormatVersions.OURS,
        "",
        Set.of(),
        ReapMark.NEW,
        false,
        0,
        0);
  }

  private static RingState merged(RingState state, Decision decision) {
    return state.merge(((Accept) decision).delta());
  }
}
