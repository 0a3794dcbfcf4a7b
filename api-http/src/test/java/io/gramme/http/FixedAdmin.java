package io.gramme.http;

import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.documents.AntiEntropyStatus;
import io.gramme.documents.Consistency;
import io.gramme.documents.Documents;
import io.gramme.documents.HintStatus;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.NodeSelf;
import io.gramme.documents.Replica;
import io.gramme.documents.RingStatus;
import io.gramme.documents.SlowList;
import io.gramme.platform.stats.FailedRequests;
import io.gramme.platform.stats.RefusedCommands;
import io.gramme.platform.stats.SlowRequests;
import io.gramme.service.status.Admin;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node with constant responses. It is ready until a test sets a reason. */
public final class FixedAdmin implements Admin {

  private final SlowRequests slowRequests = new SlowRequests(Duration.ofMillis(30));
  private final FailedRequests failedRequests = new FailedRequests();
  private final RefusedCommands refusedCommands = new RefusedCommands(System.nanoTime());

  /** The id of an unreachable peer. */
  private static final NodeId CUT_OFF = new NodeId("eve");

  private final List<NodeId> askers = new CopyOnWriteArrayList<>();
  private volatile Set<NodeId> late = Set.of();
  private volatile List<String> reasons = List.of();
  private volatile long epoch = 1;
  private volatile boolean isLeaving;

  public void isMissing(String... what) {
    reasons = List.of(what);
  }

  @Override
  public Readiness readiness() {
    return new Readiness(reasons, List.of());
  }

  public void setLeaving(boolean now) {
    isLeaving = now;
  }

  @Override
  public boolean isCutOff() {
    return false;
  }

  @Override
  public boolean isLeaving() {
    return isLeaving;
  }

  @Override
  public boolean isComplete() {
    return reasons.isEmpty();
  }

  @Override
  public SortedMap<String, Object> stats() {
    return new TreeMap<>(Map.of("nodename", "ann", "riak_kv_version", "3.2.1"));
  }

  @Override
  public Optional<RingStatus> ring() {
    return Optional.of(document(RingStatus.class, Map.of("epoch", epoch)));
  }

  @Override
  public SlowList slow() {
    return document(SlowList.class, Map.of());
  }

  @Override
  public SlowRequests slowRequests() {
    return slowRequests;
  }

  @Override
  public FailedRequests failedRequests() {
    return failedRequests;
  }

  @Override
  public RefusedCommands refusedCommands() {
    return refusedCommands;
  }

  @Override
  public Consistency consistency() {
    return document(Consistency.class, Map.of());
  }

  @Override
  public Optional<String> ringIdentity() {
    return self().ringId();
  }

  public void hasLateMembers(Set<NodeId> members) {
    late = members;
  }

  @Override
  public Set<NodeId> lateMembers() {
    return late;
  }

  @Override
  public long ringEpoch() {
    return epoch;
  }

  void hasRing(long other) {
    epoch = other;
  }

  @Override
  public Set<String> addresses() {
    return Set.of("ann.example:8098", "[::1]:8098");
  }

  @Override
  public List<MemberStatus> members() {
    return List.of(document(MemberStatus.class, Map.of("id", "ann")));
  }

  @Override
  public HintStatus hints() {
    return document(HintStatus.class, Map.of());
  }

  @Override
  public AntiEntropyStatus antiEntropy() {
    return document(AntiEntropyStatus.class, Map.of());
  }

  @Override
  public boolean noticed(NodeId asker) {
    if (asker.equals(CUT_OFF)) return false;
    askers.add(asker);
    return true;
  }

  @Override
  public Optional<CompletionStage<Replica>> replica(Key key) {
    return Optional.empty();
  }

  @Override
  public boolean cutOff(Set<NodeId> peers) {
    return false;
  }

  List<NodeId> askers() {
    return askers;
  }

  @Override
  public NodeSelf self() {
    return document(NodeSelf.class, Map.of("id", "ann", "start_count", 7));
  }

  /** A document whose other fields are empty. */
  static <T extends Record> T document(Class<T> type, Map<String, ?> fields) {
    return Documents.read(Documents.tree(fields), type);
  }
}
