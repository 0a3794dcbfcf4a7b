package io.gramme.http;

import io.gramme.model.Key;
import io.gramme.model.NodeId;
import io.gramme.service.status.Admin;
import io.gramme.stats.FailedRequests;
import io.gramme.stats.SlowRequests;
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
final class FixedAdmin implements Admin {

  private final SlowRequests slowRequests = new SlowRequests(Duration.ofMillis(30));
  private final FailedRequests failedRequests = new FailedRequests();

  /** The id of an unreachable peer. */
  private static final NodeId CUT_OFF = new NodeId("eve");

  private final List<NodeId> askers = new CopyOnWriteArrayList<>();
  private volatile List<String> reasons = List.of();
  private volatile long epoch = 1;

  void isMissing(String... what) {
    reasons = List.of(what);
  }

  @Override
  public Readiness readiness() {
    return new Readiness(reasons, List.of());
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
  public SortedMap<String, Object> ring() {
    return new TreeMap<>(Map.of("epoch", epoch));
  }

  @Override
  public SortedMap<String, Object> slow() {
    return new TreeMap<>(Map.of("requests", List.of()));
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
  public SortedMap<String, Object> consistency() {
    return new TreeMap<>(Map.of("by_n_val", List.of()));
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
  public List<SortedMap<String, Object>> members() {
    return List.of(new TreeMap<>(Map.of("id", "ann")));
  }

  @Override
  public SortedMap<String, Object> hints() {
    return new TreeMap<>(Map.of("hints", 0));
  }

  @Override
  public SortedMap<String, Object> antiEntropy() {
    return new TreeMap<>(Map.of("running", 0));
  }

  @Override
  public boolean noticed(NodeId asker) {
    if (asker.equals(CUT_OFF)) return false;
    askers.add(asker);
    return true;
  }

  @Override
  public Optional<CompletionStage<SortedMap<String, Object>>> replica(Key key) {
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
  public SortedMap<String, Object> self() {
    return new TreeMap<>(Map.of("id", "ann", "incarnation", 7));
  }
}
