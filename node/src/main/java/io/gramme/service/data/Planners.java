package io.gramme.service.data;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.request.coordination.read.ReadTargets;
import io.gramme.service.NodeView;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** What the current ring and the catalog say about a key. Thread-safe. */
record Planners(NodeView view) {

  Optional<ReadTargets> targets(Key key) {
    Set<NodeId> reachable = new HashSet<>(view.peers().reachable());
    view.self().ifPresent(self -> reachable.add(self.id()));
    return of(key).map(planner -> ReadTargets.of(planner.readWithoutQuorums(key), reachable));
  }

  /** The convergent data type of the bucket; empty for ordinary values. */
  Optional<DataType> dataType(Key key) {
    return properties(key).flatMap(BucketProperties::dataType);
  }

  private Optional<BucketProperties> properties(Key key) {
    return view.catalog().flatMap(catalog -> catalog.of(key.bucket()));
  }

  boolean isConsistent(Key key) {
    return view.catalog().filter(all -> all.isConsistent(key.bucket().type())).isPresent();
  }

  /** Empty while the node does not serve requests, or does not know the type. */
  Optional<RequestPlanner> of(Key key) {
    return view.ring()
        .filter(ring -> view.membershipStatus().mayServe())
        .flatMap(ring -> properties(key).map(properties -> new RequestPlanner(ring, properties)));
  }

  boolean mayHaveNewReplicas(Key key, long nowMillis) {
    return view.catalog()
        .filter(all -> all.mayHaveNewReplicas(key.bucket(), nowMillis))
        .isPresent();
  }

  Refusal notReady() {
    return new Refusal.NotReady(view.whyNotReady());
  }
}
