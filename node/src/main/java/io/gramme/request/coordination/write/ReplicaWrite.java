package io.gramme.request.coordination.write;

import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The write of a version to one primary.
 *
 * @param fallbacks fallbacks that received a hint, in order, without those that rejected it
 */
record ReplicaWrite(NodeId primary, State state, List<NodeId> fallbacks) {

  /** The progress of the write. */
  enum State {
    /** Sent to the primary. */
    PRIMARY_SENT,
    /** Sent to a fallback as a hint. */
    FALLBACK_SENT,
    /** A local hint will be stored after that of another primary. */
    HINT_QUEUED,
    /** Sent to this node's hint buffer. */
    HINT_SENT,
    /** The primary stores the version, or another node stores a hint. */
    STORED,
    /** This node's hint buffer records a range repair of the partition. */
    REPAIR_REQUIRED,
    /**
     * A range repair is recorded, because the primary or its fallback knows a later ring than the
     * plan.
     */
    RING_CHANGED
  }

  ReplicaWrite withState(State next) {
    return new ReplicaWrite(primary, next, fallbacks);
  }

  ReplicaWrite withFallback(NodeId fallback) {
    List<NodeId> all = new ArrayList<>(fallbacks);
    all.add(fallback);
    return new ReplicaWrite(primary, State.FALLBACK_SENT, List.copyOf(all));
  }

  ReplicaWrite without(NodeId fallback) {
    return new ReplicaWrite(
        primary, state, fallbacks.stream().filter(it -> !it.equals(fallback)).toList());
  }

  boolean isFinished() {
    return state == State.STORED || state == State.REPAIR_REQUIRED || state == State.RING_CHANGED;
  }
}
