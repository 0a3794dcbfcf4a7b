package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.ReplicaDelays;
import io.gramme.platform.stats.ReplicaSamples;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** When the primaries responded to one request of the sample. */
final class ReplicaTimes {

  private final long begunNanos = System.nanoTime();
  private final int replicas;
  private final Set<NodeId> missing;
  private final List<Long> micros = new ArrayList<>();

  private ReplicaTimes(List<NodeId> primaries) {
    replicas = primaries.size();
    missing = new HashSet<>(primaries);
  }

  /** Returns an empty value if the request does not belong to the sample. */
  static Optional<ReplicaTimes> of(long request, List<NodeId> primaries) {
    return ReplicaSamples.contains(request)
        ? Optional.of(new ReplicaTimes(primaries))
        : Optional.empty();
  }

  /** A node confirmed the write, or returned what it has. Only the first response counts. */
  void responded(NodeId from) {
    if (missing.remove(from))
      micros.add(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begunNanos));
  }

  ReplicaDelays delays() {
    return new ReplicaDelays(replicas, micros);
  }
}
