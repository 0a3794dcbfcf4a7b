package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How fast each node has last responded to a read that asked only a quorum. Such reads prefer fast
 * nodes and omit late ones, so that a paused node delays few of them. Thread-safe.
 */
final class ReplicaSpeeds {

  /** After this time, a node counts as the fastest, so that it is measured again. */
  private static final long VALID_NANOS = Duration.ofSeconds(1).toNanos();

  private static final long LATE = Long.MAX_VALUE;

  private record Sample(long tookNanos, long atNanos) {}

  private final NodeId self;
  private final Map<NodeId, Sample> samples = new ConcurrentHashMap<>();

  ReplicaSpeeds(NodeId self) {
    this.self = self;
  }

  /** This node needs no network, so it is the fastest unless it is late. */
  void responded(NodeId node, long sinceNanos, long nowNanos) {
    if (!node.equals(self)) samples.put(node, new Sample(nowNanos - sinceNanos, nowNanos));
  }

  void wasLate(NodeId node, long nowNanos) {
    samples.put(node, new Sample(LATE, nowNanos));
  }

  /** The nodes that are not late, the fastest first. Equal ones keep their order. */
  List<NodeId> fastest(List<NodeId> nodes, long nowNanos) {
    List<NodeId> sorted = new ArrayList<>(nodes.size());
    long[] times = new long[nodes.size()];
    for (NodeId node : nodes) {
      long time = expectedNanos(node, nowNanos);
      if (time == LATE) continue;
      // Other threads change the samples, so a comparator could contradict itself.
      int place = sorted.size();
      for (; place > 0 && times[place - 1] > time; place--) times[place] = times[place - 1];
      times[place] = time;
      sorted.add(place, node);
    }
    return sorted;
  }

  private long expectedNanos(NodeId node, long nowNanos) {
    Sample sample = samples.get(node);
    if (sample != null && nowNanos - sample.atNanos() < VALID_NANOS) return sample.tookNanos();
    return node.equals(self) ? -1 : 0;
  }
}
