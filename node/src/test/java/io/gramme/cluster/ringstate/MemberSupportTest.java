package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.DAN;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.model.Feature;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanInputs;
import io.gramme.documents.Documents;
import io.gramme.documents.NodeSelf;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Ann probes its peers. */
class MemberSupportTest {

  private static final RingRules RULES = new RingRules(descriptor(ANN, 1));
  private static final RingState FOUNDED = founded(ANN, BOB, CAT);
  private static final FormatVersions EARLIER = new FormatVersions(1, Set.of());

  @Test
  void keepsFeaturesOfMemberAfterRestartOfThisNode() {
    RingState state = probed(FOUNDED, answer(BOB, 1, FormatVersions.OURS));
    RingState restarted = RingState.BLANK.merge(EncodedRingDelta.of(state.history()).decoded());
    assertThat(lacking(restarted)).containsExactly(CAT);
  }

  @Test
  void gossipReachesNodeThatNeverProbedMember() {
    RingState state = probed(FOUNDED, answer(BOB, 1, FormatVersions.OURS));
    GossipMessage reply = GossipMessage.opening(FOUNDED).reply(state).orElseThrow();
    assertThat(lacking(FOUNDED.merge(reply.delta()))).containsExactly(CAT);
  }

  @Test
  void memberThatWentBackLacksFeatureDespiteLateAnswer() {
    ProbeAnswer upgraded = answer(BOB, 1, FormatVersions.OURS);
    RingState state = probed(probed(FOUNDED, upgraded), answer(BOB, 2, EARLIER));
    assertThat(RULES.newSupport(state, List.of(upgraded))).isEmpty();
    assertThat(lacking(state.merge(probed(FOUNDED, upgraded).everything())))
        .containsExactly(BOB, CAT);
  }

  /** An owner of an earlier version would never begin the transfer of such a partition. */
  @Test
  void fencesFurtherReplicasOnlyWhenAllMembersSupportIt() {
    RingState bob = probed(FOUNDED, answer(BOB, 1, FormatVersions.OURS));
    assertThat(probed(bob, answer(CAT, 1, EARLIER)).fencedReplicas(ANN, 5)).isZero();
    assertThat(probed(bob, answer(CAT, 1, FormatVersions.OURS)).fencedReplicas(ANN, 5))
        .isEqualTo(5);
  }

  @Test
  void unknownMemberLacksFeature() {
    assertThat(lacking(FOUNDED)).containsExactly(BOB, CAT);
  }

  /** The receiver has missed the staged change, and no node has probed dan. */
  @Test
  void commitBringsFeaturesOfNewMember() {
    RingState received = FOUNDED.merge(replacementOfCat());
    assertThat(received.support().lacking(Feature.FURTHER_REPLICAS, Set.of(DAN))).isEmpty();
  }

  @Test
  void removedMemberPreventsNoUseBeforeNextRingIsPublished() {
    NodeView view = TestViews.create();
    view.publishSelf(answer(ANN, 1, FormatVersions.OURS));
    view.publishRing(FOUNDED.ring().orElseThrow());
    view.publishState(FOUNDED.merge(replacementOfCat()));
    assertThat(view.membersLacking(Feature.FURTHER_REPLICAS)).containsExactly(BOB);
  }

  @Test
  void storesNothingForStrangersAndRepeatedAnswers() {
    ProbeAnswer bob = answer(BOB, 1, FormatVersions.OURS);
    List<ProbeAnswer> answers =
        List.of(
            bob,
            answer(DAN, 1, FormatVersions.OURS),
            answer(CAT, 1, FormatVersions.OURS, founded(CAT).root()));
    assertThat(RULES.newSupport(probed(FOUNDED, bob), answers)).isEmpty();
  }

  @Test
  void storesNothingForDirectoryThatRingHasNotAccepted() {
    AddressBook other = AddressBook.EMPTY.with(BOB, new NodeAddress(5, "other", "bob:1"));
    RingState state = FOUNDED.merge(RingDelta.about(FOUNDED.root()).with(other));
    assertThat(RULES.newSupport(state, List.of(answer(BOB, 900, EARLIER)))).isEmpty();
  }

  @Test
  void startOfEarlierHistoryHidesNoFeaturesAfterRestore() {
    RingState before = probed(FOUNDED, answer(BOB, 900, EARLIER));
    MemberSupport restored = before.afterRestore(Instant.EPOCH, 1).support();
    MemberSupport upgraded = probed(FOUNDED, answer(BOB, 5, FormatVersions.OURS)).support();
    assertThat(restored.merge(upgraded)).isEqualTo(upgraded);
  }

  @Test
  void readsFeaturesOfLaterVersionsAndCertificate() {
    Map<String, Object> formats =
        Map.of("wire", 1, "disk", 1, "later", 1, "access", 0, "in valid", 1, "text", "1");
    JsonNode self = Documents.tree(Map.of("formats", formats, "tls", Map.of()));
    assertThat(FormatVersions.of(Documents.read(self, NodeSelf.class)).features())
        .containsExactlyInAnyOrder("later", "tls");
  }

  /** The delta of a forced commit in which dan replaces cat. */
  private static RingDelta replacementOfCat() {
    NodeDescriptor dan = descriptor(DAN, 1);
    MemberSupport support = MemberSupport.of(dan, FormatVersions.OURS);
    Change change = new Change.Replace(CAT, dan.member());
    RingState staged = FOUNDED.merge(delta(RULES.stageNewcomer(FOUNDED, change, dan, support, 1)));
    MembershipPlan plan =
        MembershipPlan.of(
            staged.ring().orElseThrow(), List.of(change), new PlanInputs(new TreeMap<>(), 0));
    return delta(RULES.commit(staged, plan, plan.id(), true, 2));
  }

  private static RingDelta delta(RingRules.Decision decision) {
    return ((RingRules.Accept) decision).delta();
  }

  private static Set<NodeId> lacking(RingState state) {
    return state.support().lacking(Feature.FURTHER_REPLICAS, Set.of(BOB, CAT));
  }

  private static RingState probed(RingState state, ProbeAnswer answer) {
    return state.merge(RULES.newSupport(state, List.of(answer)).orElseThrow());
  }

  private static ProbeAnswer answer(NodeId id, long startCount, FormatVersions formats) {
    return answer(id, startCount, formats, FOUNDED.root());
  }

  private static ProbeAnswer answer(
      NodeId id, long startCount, FormatVersions formats, RingId root) {
    return new ProbeAnswer(
        id,
        startCount,
        "",
        "",
        0,
        "",
        "disk-of-" + id,
        1,
        RingIdentity.of(root),
        formats,
        "",
        Set.of(),
        ReapMark.NEW,
        false,
        0,
        0);
  }
}
