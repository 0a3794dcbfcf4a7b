package io.gramme.service.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.AddressBook;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.RingVersion;
import io.gramme.documents.Documents;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeIdentity;
import io.gramme.documents.Replica;
import io.gramme.documents.RingStatus;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.service.Introduction;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.StorageSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reports of a node from its published state. */
class NodeAdminTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final RingVersion FIRST =
      RingVersion.first(List.of(Member.of(ANN), Member.of(BOB)), 16, 3);

  private final NodeView view = TestViews.create();
  private final NodeStats stats = new NodeStats(System.nanoTime());

  @TempDir private Path data;
  @AutoClose private DataDirectory directory;
  private NodeAdmin admin;

  /** These tests perform no actions. */
  private static final class NoRequests implements NodeAdmin.Requests {
    @Override
    public boolean notice(NodeId asker) {
      return false;
    }

    @Override
    public boolean cutOff(Set<NodeId> peers) {
      return false;
    }

    @Override
    public Optional<CompletionStage<Replica>> replica(Key key) {
      return Optional.empty();
    }
  }

  @BeforeEach
  void open() {
    SplittableRandom random = new SplittableRandom(7);
    directory =
        TestDirectory.at(data, StorageSettings.DEFAULTS)
            .node(ANN)
            .randomness(random::nextLong)
            .open();
    NodeDescriptor self =
        new NodeDescriptor(
            ANN, 100, "east", "h1:8098", directory.directoryId(), directory.startCount());
    admin = new NodeAdmin(directory, view, stats, new NoRequests(), self, 3);
    view.publishCatalog(BucketCatalog.EMPTY);
  }

  private void publishRing() {
    AddressBook book =
        AddressBook.EMPTY
            .with(ANN, new NodeAddress(1, "d1", "h1:8098"))
            .with(BOB, new NodeAddress(1, "d2", "h2:8098"));
    view.publishRing(Ring.of(FIRST));
    view.publishState(RingState.BLANK.merge(RingDelta.about(FIRST.id()).with(FIRST).with(book)));
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    view.publishSettled();
  }

  private List<String> reasons() {
    return admin.readiness().reasons();
  }

  @Test
  void isReadyAfterItHasLookedForPeers() {
    publishRing();
    assertThat(admin.readiness().isReady()).isTrue();
  }

  @Test
  void staysReadyAndWarnsWithoutQuorum() {
    publishRing();
    assertThat(admin.readiness().isReady()).isTrue();
    assertThat(admin.readiness().warnings())
        .singleElement()
        .asString()
        .startsWith("This node reaches no quorum for 16 of 16 partitions: it does not reach bob");
    assertThat(admin.stats()).containsEntry("gramme_partitions_without_quorum", 16);
    view.publishPeers(new Peers(Map.of(BOB, new Peers.Peer(BOB, "", true))));
    assertThat(admin.readiness().warnings()).isEmpty();
    assertThat(admin.stats()).containsEntry("gramme_partitions_without_quorum", 0);
  }

  @Test
  void explainsNextStepWithoutRing() {
    view.publishState(RingState.BLANK);
    view.publishMembershipStatus(
        new MembershipStatus(
            MembershipStatus.Kind.NO_RING, "there is no ring: create one, or join one"));
    assertThat(reasons()).containsExactly("there is no ring: create one, or join one");
  }

  @Test
  void reportsPendingJoin() {
    view.publishState(RingState.BLANK);
    view.publishMembershipStatus(
        new MembershipStatus(MembershipStatus.Kind.NO_RING, "there is no ring"));
    view.reports().publishWaitingFor("ann is staged, and not committed yet");
    assertThat(reasons()).containsExactly("ann is staged, and not committed yet");
    publishRing();
    assertThat(reasons()).isEmpty();
  }

  @Test
  void reportsNodeWithSameId() {
    publishRing();
    view.reports().publishWaitingFor("ann is staged, and not committed yet");
    view.publishMembershipStatus(
        new MembershipStatus(MembershipStatus.Kind.REFUSED, "ann runs already at h9:1"));
    assertThat(reasons()).containsExactly("ann runs already at h9:1");
  }

  @Test
  void omitsEpochBeforeRingIsRead() {
    assertThat(admin.self().ringEpoch()).isEmpty();
    view.publishState(RingState.BLANK);
    assertThat(admin.self().ringEpoch()).contains(0L);
    publishRing();
    assertThat(admin.self().ringEpoch()).contains(1L);
    assertThat(admin.self().identity())
        .isEqualTo(
            new NodeIdentity(
                "ann", 100, "east", "h1:8098", directory.directoryId(), directory.startCount()));
    assertThat(Introduction.of(admin.self())).isPresent();
  }

  @Test
  void reportsSharesStagesAndHistory() {
    assertThat(Documents.tree(admin.ring())).hasToString("{}");
    publishRing();
    RingStatus ring = admin.ring().orElseThrow();
    assertThat(ring.epoch()).isOne();
    assertThat(ring.isSettled()).isTrue();
    assertThat(ring.stages()).isEqualTo(new RingStatus.Stages(0, 0, 16));
    assertThat(ring.members()).containsExactly("ann", "bob");
    assertThat(ring.nodes().get(0))
        .usingRecursiveComparison()
        .ignoringFields("recipient")
        .isEqualTo(new RingStatus.Share("ann", 100, "", "h1:8098", 8, 8.0, Optional.empty()));
    assertThat(ring.history()).hasSize(1);
  }

  @Test
  void reportsStatisticsOfRiak() {
    publishRing();
    stats.count(Metric.VNODE_READS, 2);
    stats.count(Metric.VNODE_WRITES, 3);
    stats.count(Metric.READ_REPAIRS);
    stats.reads().record(5_000_000);
    assertThat(admin.stats())
        .containsEntry("nodename", "ann")
        .containsEntry("riak_kv_version", "3.2.1")
        .containsEntry("riak_core_version", "3.2.1")
        .containsEntry("vnode_gets", 2L)
        .containsEntry("vnode_gets_total", 2L)
        .containsEntry("vnode_puts", 3L)
        .containsEntry("vnode_puts_total", 3L)
        .containsEntry("read_repairs", 1L)
        .containsEntry("read_repairs_total", 1L)
        .containsEntry("node_gets", 1L)
        .containsEntry("node_gets_total", 1L)
        .containsEntry("node_puts", 0L)
        .containsEntry("node_puts_total", 0L)
        .containsEntry("ring_members", List.of("ann", "bob"));
    for (String operation : List.of("node_get", "node_put"))
      for (String figure : List.of("mean", "median", "95", "99", "100"))
        assertThat(admin.stats()).containsKey(operation + "_fsm_time_" + figure);
  }

  @Test
  void reportsClock() {
    long before = System.currentTimeMillis();
    assertThat(admin.self().clockMillis().orElseThrow())
        .isBetween(before, System.currentTimeMillis());
  }

  @Test
  void reportsPeerWithOtherFormat() {
    publishRing();
    assertThat(admin.members()).extracting(MemberStatus::remark).containsOnly("");
    ProbeAnswer bob =
        new ProbeAnswer(
            BOB,
            1,
            "pekko://gramme@h2:1",
            "",
            1,
            "h2:1",
            "d2",
            1,
            RingIdentity.NONE,
            new FormatVersions(99, Set.of()),
            "",
            Set.of(),
            ReapMark.NEW,
            false,
            0,
            0);
    view.publishProbeAnswers(new TreeMap<>(Map.of(BOB, bob)));
    assertThat(admin.members().get(1).id()).isEqualTo("bob");
    assertThat(admin.members().get(1).remark()).contains("99");
  }
}
