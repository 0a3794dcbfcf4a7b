package io.gramme.service.status;

import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.cluster.ringstate.StagedChanges;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.documents.AntiEntropyStatus;
import io.gramme.documents.Consistency;
import io.gramme.documents.HintStatus;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.Replica;
import io.gramme.documents.RestoreMark;
import io.gramme.documents.RingStatus;
import io.gramme.documents.SlowList;
import io.gramme.platform.stats.FailedRequests;
import io.gramme.platform.stats.Latency;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.platform.stats.RefusedCommands;
import io.gramme.platform.stats.SlowRequests;
import io.gramme.service.NodeView;
import io.gramme.service.QuorumReach;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.commit.WriteWatch;
import io.gramme.storage.commit.WriterStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/** Answers an operator's queries from the {@link NodeView}. */
public final class NodeAdmin implements Admin {

  private final DataDirectory directory;
  private final NodeView view;
  private final NodeStats stats;
  private final Requests requests;
  private final NodeDescriptor descriptor;
  private final int newRingReplicas;

  /** The actions that the node performs for an operator or a peer. */
  public interface Requests {

    /** Probes a peer that has probed this node; false if a test has cut the connection to it. */
    boolean notice(NodeId asker);

    /** Cuts the connections to these peers only; false if the settings do not allow it. */
    boolean cutOff(Set<NodeId> peers);

    /** Reads a key from this node's replica; empty if the settings do not allow it. */
    Optional<CompletionStage<Replica>> replica(Key key);
  }

  /**
   * @param descriptor of this node
   */
  public NodeAdmin(
      DataDirectory directory,
      NodeView view,
      NodeStats stats,
      Requests requests,
      NodeDescriptor descriptor,
      int newRingReplicas) {
    this.directory = directory;
    this.view = view;
    this.stats = stats;
    this.requests = requests;
    this.descriptor = descriptor;
    this.newRingReplicas = newRingReplicas;
  }

  @Override
  public boolean noticed(NodeId asker) {
    return requests.notice(asker);
  }

  @Override
  public boolean cutOff(Set<NodeId> peers) {
    return requests.cutOff(peers);
  }

  @Override
  public Optional<CompletionStage<Replica>> replica(Key key) {
    return requests.replica(key);
  }

  @Override
  public Readiness readiness() {
    List<String> reasons = new ArrayList<>();
    boolean mayServe = view.membershipStatus().mayServe();
    if (view.isRestarting()) reasons.add("the node restarts its actors");
    if (!mayServe)
      reasons.add(
          view.reports()
              .foreignData()
              .filter(it -> view.ring().isEmpty())
              .orElseGet(this::waiting));
    if (mayServe || view.ring().isPresent()) {
      if (view.catalog().isEmpty())
        reasons.add("no other member has confirmed the users and bucket properties of this node");
      if (!view.isSettled()) reasons.add("the node is looking for the other members of the ring");
    }
    List<String> warnings = warnings();
    if (view.isClosedInOpenRing())
      warnings.add(
          "The ring is open, but this node rejects clients without a user. Set gramme.open = true, and restart it.");
    // A certificate that the peers reject can be the cause of the other reasons.
    view.tls()
        .flatMap(tls -> tls.fault().map(tls.certificates()::withoutFolder))
        .ifPresent(reasons.isEmpty() ? warnings::add : reasons::add);
    return new Readiness(reasons, warnings);
  }

  @Override
  public boolean isCutOff() {
    return reach().filter(it -> it.partitionsWithout() > it.ring().partitions() / 2).isPresent();
  }

  @Override
  public boolean isLeaving() {
    NodeId self = directory.nodeId();
    if (view.membershipStatus().kind() == MembershipStatus.Kind.NOT_A_MEMBER) return true;
    return view.ring()
        .filter(ring -> ring.participants().contains(self))
        .map(ring -> !ring.isMember(self) || isStagedToLeave(ring, self))
        .orElse(false);
  }

  /** If all members are to be replaced, clients have no other node before the commit. */
  private boolean isStagedToLeave(Ring ring, NodeId self) {
    StagedChanges staged = view.state().staged();
    return staged.removes(self)
        && ring.version().members().stream().anyMatch(member -> !staged.removes(member.id()));
  }

  @Override
  public boolean isComplete() {
    return view.membershipStatus().mayServe() && view.catalog().isPresent();
  }

  /** The reasons why the node cannot serve all requests, although it accepts them. */
  private List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    directory.writes().fault().map(NodeAdmin::warning).ifPresent(warnings::add);
    if (view.restoreMark().closesRing())
      warnings.add("This node rejects clients: " + RestoreMark.CLOSED + ".");
    reach().flatMap(reach -> reach.warning(descriptor.http())).ifPresent(warnings::add);
    return warnings;
  }

  /** Health checks need no credentials, so the text omits the error of the engine. */
  private static String warning(WriteWatch.Fault fault) {
    return switch (fault.kind()) {
      case FULL -> "The disk of this node is full, so it rejects writes. Free disk space.";
      case FAILING -> "The disk of this node rejects writes. The log has the error.";
      case STALLED -> "The disk of this node does not respond to writes. Check the disk.";
    };
  }

  private Optional<QuorumReach> reach() {
    return QuorumReach.of(view, directory.nodeId());
  }

  /** The reason why the node does not serve. */
  private String waiting() {
    MembershipStatus membershipStatus = view.membershipStatus();
    if (membershipStatus.kind() != MembershipStatus.Kind.NO_RING || !view.isStateRead())
      return membershipStatus.message();
    return view.reports().waitingFor().isEmpty()
        ? membershipStatus.message()
        : view.reports().waitingFor();
  }

  @Override
  public SortedMap<String, Object> stats() {
    long now = System.nanoTime();
    SortedMap<String, Object> all = new TreeMap<>();
    all.put("nodename", directory.nodeId().value());
    all.put("riak_core_version", RIAK_VERSION);
    all.put("riak_kv_version", RIAK_VERSION);
    all.put("gramme_version", BuildVersion.OURS.number());
    all.put("storage_backend", directory.engineKind().name());
    putLatency(all, "node_get", stats.reads(), now);
    putLatency(all, "node_put", stats.writes(), now);
    all.put("node_get_fsm_active", stats.reads().inFlight());
    all.put("node_put_fsm_active", stats.writes().inFlight());
    putCounts(all, "vnode_gets", Metric.VNODE_READS, now);
    putCounts(all, "vnode_puts", Metric.VNODE_WRITES, now);
    putCounts(all, "read_repairs", Metric.READ_REPAIRS, now);
    all.put("coord_redirs_total", stats.total(Metric.WRITES_FORWARDED));
    stats.totals().forEach((metric, total) -> all.put(metric.publicName(), total));
    WriterStats writer = directory.writer().stats();
    all.put("gramme_write_queue_objects", writer.queuedObjects());
    all.put("gramme_write_queue_bytes", writer.queuedBytes());
    all.put("gramme_write_queue_micros", writer.longestWaitMicros());
    all.put("gramme_write_batches", writer.totals().batches());
    all.put("gramme_write_batches_synced", writer.totals().syncedBatches());
    all.put("gramme_write_batches_failed", writer.totals().failedBatches());
    all.put("gramme_buffered_writes_lost", writer.totals().lostBuffered());
    all.put("gramme_hints", view.hints().hints());
    all.put("gramme_hint_bytes", view.hints().bytes());
    all.put(Metric.RANGES_PENDING_REPAIR.publicName(), view.hints().pendingRanges());
    all.put("gramme_tombstones", view.reports().tombstones().count());
    all.put(
        "ring_members",
        view.ring().map(ring -> RingReport.ids(ring.version())).orElseGet(List::of));
    all.put("ring_num_partitions", view.ring().map(Ring::partitions).orElse(0));
    all.put(
        "gramme_partitions_without_quorum", reach().map(QuorumReach::partitionsWithout).orElse(0));
    all.put(
        "connected_nodes", view.peers().reachable().stream().map(NodeId::value).sorted().toList());
    return all;
  }

  private void putCounts(SortedMap<String, Object> all, String name, Metric metric, long now) {
    all.put(name, stats.lastMinute(metric, now));
    all.put(name + "_total", stats.total(metric));
  }

  private static void putLatency(
      SortedMap<String, Object> all, String name, Latency latency, long now) {
    Latency.Summary minute = latency.lastMinute(now);
    all.put(name + "s", minute.count());
    all.put(name + "s_total", latency.total());
    all.put(name + "_fsm_time_mean", minute.mean());
    all.put(name + "_fsm_time_median", minute.median());
    all.put(name + "_fsm_time_95", minute.p95());
    all.put(name + "_fsm_time_99", minute.p99());
    all.put(name + "_fsm_time_100", minute.max());
  }

  @Override
  public Optional<RingStatus> ring() {
    return view.ring().map(new RingReport(view)::status);
  }

  @Override
  public Set<NodeId> lateMembers() {
    return view.lateness().late(Lateness.Work.WRITE);
  }

  @Override
  public long ringEpoch() {
    return view.ring().map(ring -> ring.version().epoch()).orElse(0L);
  }

  @Override
  public Optional<String> ringIdentity() {
    return view.state().id();
  }

  @Override
  public Set<String> addresses() {
    Set<String> all = new TreeSet<>(Set.of(descriptor.http()));
    RingReport report = new RingReport(view);
    view.ring().ifPresent(ring -> ring.participants().forEach(id -> all.add(report.http(id))));
    return all;
  }

  @Override
  public List<MemberStatus> members() {
    List<MemberStatus> members = new ArrayList<>();
    view.ring()
        .ifPresent(ring -> {
          for (NodeId id : new TreeSet<>(ring.participants())) members.add(describe(ring, id));
        });
    return members;
  }

  private MemberStatus describe(Ring ring, NodeId id) {
    boolean isSelf = id.equals(directory.nodeId());
    Optional<Member> member =
        ring.version().members().stream().filter(each -> each.id().equals(id)).findFirst();
    Optional<String> address =
        isSelf
            ? view.self().map(self -> self.address())
            : view.peers().peer(id).map(Peers.Peer::address);
    return new MemberStatus(
        id.value(),
        member.map(Member::capacity).orElse(0),
        ring.zoneOf(id),
        member.isPresent() ? ring.partitionsOf(id).size() : 0,
        isSelf,
        isSelf || view.peers().isReachable(id),
        isSelf ? descriptor.http() : new RingReport(view).http(id),
        isSelf ? BuildVersion.OURS.number() : versionOf(id),
        remark(id, member.isPresent()),
        address.orElse(""),
        new RingReport(view).recipient(id));
  }

  /** The version of a peer's program; empty if it is unknown. */
  private String versionOf(NodeId peer) {
    return Optional.ofNullable(view.probeAnswers().get(peer)).map(ProbeAnswer::version).orElse("");
  }

  /** A remark about a node for operators; empty if there is none. */
  private String remark(NodeId id, boolean isMember) {
    Optional<String> refusal =
        Optional.ofNullable(view.probeAnswers().get(id))
            .flatMap(answer -> answer.refusal(view.state().identity(), view.writesFormat6()));
    if (refusal.isPresent()) return refusal.get();
    MembershipStatus own = view.membershipStatus();
    if (own.mayServe() && !own.message().isEmpty() && !id.equals(descriptor.id()))
      return "among the seeds, " + own.message();
    return isMember ? "" : "leaves after the transfer of its partitions";
  }

  @Override
  public HintStatus hints() {
    return view.hints().document();
  }

  @Override
  public AntiEntropyStatus antiEntropy() {
    return new AntiEntropyReport(view, directory.repairs().reasons().values()).document();
  }

  @Override
  public SlowList slow() {
    return new SlowReport(stats.slow()).document(view.nowMillis(), System.nanoTime());
  }

  @Override
  public SlowRequests slowRequests() {
    return stats.slow();
  }

  @Override
  public FailedRequests failedRequests() {
    return stats.failed();
  }

  @Override
  public RefusedCommands refusedCommands() {
    return stats.refusedCommands();
  }

  @Override
  public Consistency consistency() {
    return new ConsistencyReport(stats.replicas()).document();
  }

  @Override
  public NodeSelf self() {
    // In this order, so that a node that is reading its journal never appears without its ring.
    boolean isRead = view.isStateRead();
    RingState state = view.state();
    return new NodeSelf(
        descriptor.document(),
        isRead ? Optional.of(ringEpoch()) : Optional.empty(),
        Optional.of(state.root().hex()).filter(it -> !state.isBlank()),
        Optional.of(state.identity().founders()).filter(it -> !it.isEmpty()),
        state.id(),
        Optional.of(newRingReplicas).filter(it -> state.isBlank()),
        view.formats().document(),
        BuildVersion.OURS.number(),
        BuildVersion.OURS.commit(),
        view.membershipStatus().kind().name().toLowerCase(Locale.ROOT),
        cluster(),
        view.tls().map(tls -> tls.report().document()),
        Optional.of(System.currentTimeMillis()),
        view.time().jumpMillis(),
        Optional.of(view.time().isConfirmed()),
        Optional.empty(),
        Optional.of(view.reports().protobufPort().number()),
        Optional.empty());
  }

  private NodeSelf.Cluster cluster() {
    return view.self()
        .map(self ->
            new NodeSelf.Cluster(
                Optional.of(self.address()),
                Optional.of(self.clusterId()),
                Optional.of(self.clusterSize()),
                Optional.of(self.downAddresses().stream().sorted().toList()),
                Optional.of(self.mark().stored()),
                Optional.of(self.mark().agreed()),
                Optional.of(self.isEmptied()),
                Optional.of(self.syncMark()).filter(it -> it > 0),
                Optional.of(self.startId())))
        .orElse(NodeSelf.Cluster.NONE);
  }
}
