package io.gramme.cluster.liveness;

import static io.gramme.cluster.liveness.NodeStart.NO_ID;
import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.DAN;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.ringstate.Nodes;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeerTableTest {

  private static final PeerEndpoints RING =
      new PeerEndpoints(
          RingIdentity.NONE, 3, 3, Map.of(BOB, "bob:1", CAT, "cat:1"), Map.of(DAN, "dan:1"), true);
  private static final PeerTable TABLE = PeerTable.NONE.withEndpoints(RING);

  /** With dan, who answers. */
  private static final Set<NodeId> ROUND = Set.of(BOB, CAT, DAN);

  private static final Function<PeerAddresses.Entry, ClusterReport> PRESENT =
      entry -> ClusterReport.PRESENT;
  private static final Function<PeerAddresses.Entry, ClusterReport> SUSPECTED =
      entry -> ClusterReport.SUSPECTED;

  @Test
  void ignoresAnswersOfUnknownNodes() {
    assertThat(TABLE.answered(at(answer(ANN, 1)), 5)).isEqualTo(TABLE);
    assertThat(TABLE.reported(new NodeStart(ANN, 7), NO_ID, "pekko://gramme@a:1")).isEqualTo(TABLE);
    assertThat(peers(TABLE.answered(at(answer(BOB, 1)), 5))).containsExactly(BOB);
  }

  @Test
  void omitsOnlyPeerWhoseStartAnswersHeartbeatsAndHasNamedOwnCluster() {
    Map<NodeId, String> all = TABLE.nodesToProbe(0, true, PRESENT, 5);
    Function<PeerAddresses.Entry, ClusterReport> answers = entry -> ClusterReport.ANSWERS;
    PeerTable table = TABLE.answered(at(new ProbeAnswer(BOB, 1, address(BOB), "own", 3)), 5);
    assertThat(table.withoutWell(all, "own", answers)).containsOnlyKeys(CAT, DAN);

    assertThat(table.withoutWell(all, "own", entry -> ClusterReport.SILENT)).isEqualTo(all);
    assertThat(table.withoutWell(all, "other", answers)).isEqualTo(all);
    PeerTable restarted = table.reported(new NodeStart(BOB, 2), NO_ID, "pekko://gramme@bob:2");
    assertThat(restarted.withoutWell(all, "own", answers)).isEqualTo(all);
  }

  @Test
  void probesBackOnlyPeerThatIsNotKnownToBeWell() {
    PeerTable table = TABLE.answered(at(new ProbeAnswer(BOB, 1, address(BOB), "own", 3)), 5);
    assertThat(table.endpointToProbeBack(BOB, "own", entry -> ClusterReport.ANSWERS, 1_000))
        .isEmpty();
    assertThat(table.endpointToProbeBack(BOB, "own", entry -> ClusterReport.SILENT, 1_000))
        .isPresent();
    assertThat(table.endpointToProbeBack(CAT, "own", entry -> ClusterReport.ANSWERS, 1_000))
        .isPresent();
  }

  /** Operators must see a peer with another version, but no message must reach it. */
  @Test
  void storesAnswerButNoAddressForOtherWireFormat() {
    PeerTable before = TABLE.answered(at(answer(BOB, 1)), 5);
    ProbeAnswer unsupported = answer(BOB, 9);
    PeerTable after = before.answered(at(unsupported), 6);
    assertThat(peers(after)).isEmpty();
    assertThat(after.lastAnswers()).containsEntry(BOB, unsupported);
    assertThat(before.newRefusals(after)).singleElement().asString().contains("wire format 9");
    assertThat(after.newRefusals(after.answered(at(unsupported), 7))).isEmpty();
    assertThat(peers(after.reported(new NodeStart(BOB, 8), NO_ID, "pekko://gramme@b:1"))).isEmpty();
    assertThat(after.ofParticipants(List.of(at(unsupported)))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0.2.0", "0.5.0"})
  void rejectsVersionBeforeLastReleaseAndNamesRemedy(String version) {
    PeerTable before = TABLE.answered(at(answer(BOB, 1)), 5);
    PeerTable after = before.answered(at(answer(BOB, 1, RingId.NONE, version)), 6);

    assertThat(peers(after)).isEmpty();
    assertThat(before.newRefusals(after))
        .singleElement()
        .asString()
        .contains(
            "node bob has version " + version, "0.6.0 or later: stop all nodes, upgrade them");
    assertThat(peers(after.answered(at(answer(BOB, 1)), 7))).containsExactly(BOB);
  }

  /** A ring of 0.6.0 that has used no later feature has the first format. */
  @ParameterizedTest
  @CsvSource({"0.6.0, 1", "0.6.0, 5", "0.10.0, 5", "1.0.0, 6"})
  void acceptsLastReleaseAndLaterVersions(String version, int wire) {
    assertThat(peers(TABLE.answered(at(answer(BOB, wire, RingId.NONE, version)), 5)))
        .containsExactly(BOB);
  }

  @Test
  void rejectsLastReleaseAfterSwitchToFormat6() {
    PeerTable before =
        TABLE.answered(at(answer(BOB, 5)), 5).answered(at(answer(CAT, 5, RingId.NONE, "0.7.0")), 5);
    PeerTable switched = before.inFormat6();
    PeerTable after = switched.answered(at(answer(BOB, 5)), 6);

    assertThat(peers(switched)).containsExactlyInAnyOrder(BOB, CAT);
    assertThat(before.newRefusals(switched)).isEmpty();
    assertThat(peers(after)).containsExactly(CAT);
    assertThat(switched.newRefusals(after))
        .containsExactly(
            "node bob has version 0.6.0, which cannot read format 6 of this ring: upgrade it to 0.7.0 or later");
  }

  @Test
  void announcesAllNamesThatLastReleaseChecks() {
    String names =
        "access batches identities indexes shared_scans field_indexes datatypes counters consistent"
            + " put_once changes single_indexes expiring_states descending quorum_lists patch redis"
            + " sorted_sets ring_identity arbiter any_coordinator ranges";

    assertThat(FormatVersions.OURS.document())
        .containsKeys(names.split(" "))
        .containsEntry("wire", 5)
        .containsEntry("disk", 5);
    assertThat(new NodeStart(BOB, 1).ownRoles())
        .contains("identities", "ring_identity", "any_coordinator");
  }

  /** The address of a former member may belong to another ring, whose nodes have the same ids. */
  @Test
  void storesAnswerButNoAddressForOtherRing() {
    RingId ours = Nodes.founded(ANN, BOB).root();
    PeerTable table =
        PeerTable.NONE.withEndpoints(
            new PeerEndpoints(RingIdentity.of(ours), 1, 2, Map.of(BOB, "bob:1"), Map.of(), true));
    ProbeAnswer foreign = answer(BOB, 1, Nodes.founded(BOB).root());
    assertThat(peers(table.answered(at(foreign), 5))).isEmpty();
    assertThat(table.newRefusals(table.answered(at(foreign), 5)))
        .singleElement()
        .asString()
        .contains("another ring");
    assertThat(table.ofParticipants(List.of(at(foreign)))).isEmpty();
    assertThat(peers(table.answered(at(answer(BOB, 1, ours)), 5))).containsExactly(BOB);
    assertThat(peers(table.answered(at(answer(BOB, 1)), 5))).containsExactly(BOB);
  }

  /** The stranger even advertises the address of the member. */
  @Test
  void keepsMemberWhenItsIdAnswersAtAddressOfAnother() {
    RingIdentity ours = Nodes.founded(ANN, BOB, CAT).identity();
    var ring = new PeerEndpoints(ours, 1, 3, RING.participants(), Map.of(), true);
    PeerTable table = PeerTable.NONE.withEndpoints(ring).answered(at(answer(BOB, 1)), 5);
    for (RingId root : List.of(RingId.NONE, ours.root(), Nodes.founded(BOB).root())) {
      Probed stranger = new Probed(CAT, "cat:1", start(9, root));
      PeerTable after = table.answered(stranger, 6);
      assertThat(after.addresses()).isEqualTo(table.addresses());
      assertThat(after.lastAnswers().get(BOB)).isEqualTo(answer(BOB, 1));
      assertThat(after.ofParticipants(List.of(stranger))).isEmpty();
      assertThat(after.missed(ROUND, Set.of(CAT))).isEqualTo(table);
    }
  }

  @Test
  void ignoresLateAnswerFromAddressThatMemberHasLeft() {
    PeerTable table = TABLE.answered(at(answer(BOB, 1)), 5);
    assertThat(table.answered(new Probed(BOB, "earlier:1", start(9, RingId.NONE)), 6))
        .isEqualTo(table);
  }

  @Test
  void returnsToLowerStartOnlyWhenItKeepsAnswering() {
    PeerTable table = TABLE.answered(at(start(9, RingId.NONE)), 5);
    Probed lower = at(start(2, RingId.NONE));
    PeerTable late = table.answered(lower, 6).answered(lower, 7);
    assertThat(late.addresses().byId().get(BOB).startCount()).isEqualTo(9);
    assertThat(late.answered(lower, 8).addresses().byId().get(BOB).startCount()).isEqualTo(2);
  }

  @Test
  void guestsArePeersButDoNotCountForCluster() {
    ProbeAnswer dan = answer(DAN, 1);
    assertThat(peers(TABLE.answered(at(dan), 5))).containsExactly(DAN);
    assertThat(TABLE.ofParticipants(List.of(at(dan), at(answer(CAT, 1)))))
        .containsExactly(answer(CAT, 1));
  }

  @Test
  void removesDataOfFormerPeers() {
    PeerTable all = TABLE.answered(at(answer(BOB, 1)), 5).answered(at(answer(CAT, 1)), 5);
    PeerTable fewer =
        all.withEndpoints(
            new PeerEndpoints(RingIdentity.NONE, 4, 2, Map.of(CAT, "cat:1"), Map.of(), true));
    assertThat(peers(fewer)).containsExactly(CAT);
    assertThat(fewer.lastAnswers()).containsOnlyKeys(CAT);
  }

  @Test
  void ringSizeIsZeroWhenNodeMayNotJoin() {
    assertThat(TABLE.ringSize()).isEqualTo(3);
    PeerEndpoints notAllowed =
        new PeerEndpoints(RingIdentity.NONE, 3, 3, RING.participants(), RING.guests(), false);
    assertThat(TABLE.withEndpoints(notAllowed).ringSize()).isZero();
  }

  @Test
  void probesAllMembersOfLargeRingInTurn() {
    Map<NodeId, String> many = new HashMap<>();
    for (int i = 0; i < 20; i++) many.put(new NodeId("n" + i), "n" + i + ":1");
    PeerTable ring =
        PeerTable.NONE.withEndpoints(
            new PeerEndpoints(RingIdentity.NONE, 1, 21, many, Map.of(), true));
    assertThat(ring.nodesToProbe(0, false, PRESENT, 0)).hasSize(20);
    for (NodeId id : many.keySet()) ring = ring.reported(new NodeStart(id, 1), NO_ID, address(id));
    Set<NodeId> probed = new HashSet<>();
    for (int turn = 0; turn < 5; turn++) {
      assertThat(ring.nodesToProbe(turn, true, PRESENT, 0)).hasSize(8);
      probed.addAll(ring.nodesToProbe(turn, true, PRESENT, 0).keySet());
    }
    assertThat(probed).hasSize(20);
  }

  /** Other members monitor the peer, but only this node cannot reach it. */
  @Test
  void presentPeerIsUnreachableAfterTwoMissedProbes() {
    PeerTable table = TABLE.reported(new NodeStart(BOB, 1), NO_ID, address(BOB));
    assertThat(table.peers(PRESENT, 9).reachable()).containsExactly(BOB);
    PeerTable once = table.missed(ROUND, Set.of(BOB, CAT));
    assertThat(once.peers(PRESENT, 9).reachable()).containsExactly(BOB);
    PeerTable twice = once.missed(ROUND, Set.of(BOB));
    assertThat(twice.peers(PRESENT, 9).reachable()).isEmpty();
    PeerTable reportedAgain = twice.reported(new NodeStart(BOB, 1), NO_ID, address(BOB));
    assertThat(reportedAgain.peers(PRESENT, 9).reachable()).isEmpty();
    assertThat(twice.answered(at(answer(BOB, 1)), 9).peers(PRESENT, 9).reachable())
        .containsExactly(BOB);
  }

  @Test
  void isolatedNodeDoesNotCountMissedProbes() {
    PeerTable table = TABLE.reported(new NodeStart(BOB, 1), NO_ID, address(BOB));
    for (int round = 0; round < 5; round++) table = table.missed(ROUND, ROUND);
    assertThat(table.peers(PRESENT, 9).reachable()).containsExactly(BOB);
  }

  /** Another member's heartbeats can fail because of one broken connection. */
  @Test
  void suspectedPeerIsReachableWhileItAnswersProbes() {
    PeerTable table = TABLE.answered(at(answer(BOB, 1)), 4_000).after(SUSPECTED, 5_000);
    assertThat(table.peers(SUSPECTED, 5_000).reachable()).as("an earlier answer").isEmpty();
    PeerTable answered = table.answered(at(answer(BOB, 1)), 5_100).after(SUSPECTED, 5_200);
    assertThat(answered.peers(SUSPECTED, 60_000).reachable()).containsExactly(BOB);
    PeerTable missed = answered.missed(ROUND, Set.of(BOB)).missed(ROUND, Set.of(BOB));
    assertThat(missed.peers(SUSPECTED, 60_000).reachable()).isEmpty();
    assertThat(missed.after(PRESENT, 61_000).peers(PRESENT, 61_000).reachable())
        .as("all members reach it again")
        .containsExactly(BOB);
  }

  @Test
  void ownHeartbeatsDecideFirst() {
    PeerTable table = TABLE.answered(at(answer(BOB, 1)), 5);
    assertThat(table.peers(entry -> ClusterReport.SILENT, 5).reachable()).isEmpty();
    assertThat(table.peers(entry -> ClusterReport.ANSWERS, 1L << 40).reachable())
        .containsExactly(BOB);
  }

  @Test
  void probesSuspectedPeersOfLargeRingInEachRound() {
    Map<NodeId, String> many = new HashMap<>();
    for (int i = 0; i < 100; i++) many.put(new NodeId("n" + i), "n" + i + ":1");
    PeerTable ring =
        PeerTable.NONE.withEndpoints(
            new PeerEndpoints(RingIdentity.NONE, 1, 101, many, Map.of(), true));
    for (NodeId id : many.keySet()) ring = ring.reported(new NodeStart(id, 1), NO_ID, address(id));
    NodeId suspected = new NodeId("n50");
    Function<PeerAddresses.Entry, ClusterReport> reports =
        entry ->
            entry.address().equals(address(suspected))
                ? ClusterReport.SUSPECTED
                : ClusterReport.PRESENT;
    for (int turn = 0; turn < 12; turn++)
      assertThat(ring.nodesToProbe(turn, true, reports, 0))
          .containsKey(suspected)
          .hasSizeLessThanOrEqualTo(9);
    PeerTable answered = ring.after(reports, 900).answered(at(answer(suspected, 1)), 1_000);
    assertThat(answered.nodesToProbe(0, true, reports, 2_000)).doesNotContainKey(suspected);
    assertThat(answered.nodesToProbe(0, true, reports, 2_500)).containsKey(suspected);
  }

  /** An answer from the address at which the ring has its node. */
  private static Probed at(ProbeAnswer answer) {
    return new Probed(answer.id(), answer.id() + ":1", answer);
  }

  /** The answer of a process with the id of bob. */
  private static ProbeAnswer start(long count, RingId root) {
    return new ProbeAnswer(
        BOB,
        count,
        "pekko://gramme@host:" + count,
        "",
        0,
        "bob:1",
        "disk " + count,
        3,
        RingIdentity.of(root),
        FormatVersions.OURS,
        BuildVersion.OURS.number(),
        Set.of(),
        ReapMark.NEW,
        false,
        0,
        0);
  }

  private static String address(NodeId id) {
    return "pekko://gramme@" + id + ":1";
  }

  private static Set<NodeId> peers(PeerTable peerTable) {
    return peerTable
        .addresses()
        .peers((id, seen) -> new Peers.Peer(id, seen.address(), true))
        .reachable();
  }

  private static ProbeAnswer answer(NodeId id, int wire) {
    return answer(id, wire, RingId.NONE);
  }

  private static ProbeAnswer answer(NodeId id, int wire, RingId root) {
    return answer(id, wire, root, "0.6.0");
  }

  private static ProbeAnswer answer(NodeId id, int wire, RingId root, String version) {
    return new ProbeAnswer(
        id,
        1,
        "pekko://gramme@" + id + ":1",
        "",
        0,
        id + ":1",
        "disk",
        3,
        RingIdentity.of(root),
        new FormatVersions(wire, Set.of()),
        version,
        Set.of(),
        ReapMark.NEW,
        false,
        0,
        0);
  }
}
