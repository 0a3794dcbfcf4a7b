package io.gramme.service.overview;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.RequestFailure;
import io.gramme.core.ring.Ring;
import io.gramme.request.coordination.forecast.NodeConditions;
import io.gramme.service.NodeView;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The forecast of the overview for metrics. It asks no other member: it uses the peers that this
 * node reaches, its own disk, and its own partitions that are unverified or have no vote.
 * Thread-safe.
 */
public final class FailingPartitions {

  /** A ring and a catalog are large, and are replaced when they change. */
  private record Situation(
      Ring ring, BucketCatalog catalog, RaisedReplicas raised, NodeConditions conditions) {

    boolean isSameAs(Situation other) {
      return ring == other.ring
          && catalog == other.catalog
          && raised.equals(other.raised)
          && conditions.equals(other.conditions);
    }
  }

  private final NodeId self;
  private final NodeView view;
  private final BooleanSupplier rejectsWrites;
  private Optional<Situation> last = Optional.empty();
  private Map<RequestFailure, Integer> partitions = Map.of();

  /**
   * @param rejectsWrites whether the disk of this node rejects writes
   */
  public FailingPartitions(NodeId self, NodeView view, BooleanSupplier rejectsWrites) {
    this.self = self;
    this.view = view;
    this.rejectsWrites = rejectsWrites;
  }

  /**
   * For each kind of failure, the number of partitions that have it in the worst bucket. Empty if
   * no request fails, and while the node does not serve.
   */
  public synchronized Map<RequestFailure, Integer> now() {
    Optional<Situation> now = situation();
    if (now.isEmpty()) return Map.of();
    if (last.filter(now.get()::isSameAs).isEmpty()) partitions = forecast(now.get());
    last = now;
    return partitions;
  }

  private Optional<Situation> situation() {
    RaisedReplicas raised = view.antiEntropy().raised();
    return view.ring()
        .filter(ring -> view.membershipStatus().mayServe())
        .flatMap(ring -> view.catalog().map(all -> new Situation(ring, all, raised, conditions())));
  }

  private NodeConditions conditions() {
    Set<NodeId> reachable = new HashSet<>(view.peers().reachable());
    reachable.add(self);
    return new NodeConditions(
        reachable,
        rejectsWrites.getAsBoolean() ? Set.of(self) : Set.of(),
        Map.of(self, view.antiEntropy().unverified()),
        Map.of(self, view.reports().withoutVote().orElse(Set.of())));
  }

  private static Map<RequestFailure, Integer> forecast(Situation now) {
    Map<RequestFailure, Integer> worst = new EnumMap<>(RequestFailure.class);
    BucketQuorums.in(now.catalog())
        .whileFilling(BucketQuorums.raisedBuckets(now.raised()))
        .failing(now.ring(), Set.of(now.conditions()))
        .affected()
        .forEach(each -> each.failures().forEach((kind, n) -> worst.merge(kind, n, Math::max)));
    return Map.copyOf(worst);
  }
}
