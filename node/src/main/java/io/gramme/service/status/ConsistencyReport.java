package io.gramme.service.status;

import io.gramme.stats.ReplicaDelays;
import io.gramme.stats.ReplicaSamples;
import io.gramme.stats.Staleness;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Describes how often a read misses the latest acknowledged write, for all numbers of replicas. */
record ConsistencyReport(ReplicaSamples samples) {

  /** The times between a write and a read. */
  private static final List<Long> AFTER_MILLIS =
      List.of(0L, 1L, 2L, 5L, 10L, 20L, 50L, 100L, 1000L);

  /** The work grows with the square of the number, and larger ones are rare. */
  private static final int MAX_REPLICAS = 9;

  SortedMap<String, Object> tree() {
    List<SortedMap<String, Object>> buckets = new ArrayList<>();
    for (int n = 1; n <= MAX_REPLICAS; n++) {
      List<ReplicaDelays> reads = samples.reads(n);
      List<ReplicaDelays> writes = samples.writes(n);
      if (!reads.isEmpty() && !writes.isEmpty()) buckets.add(tree(n, reads, writes));
    }
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("after_millis", AFTER_MILLIS);
    tree.put("by_n_val", buckets);
    return tree;
  }

  private static SortedMap<String, Object> tree(
      int n, List<ReplicaDelays> reads, List<ReplicaDelays> writes) {
    Staleness staleness = new Staleness(reads, writes);
    List<Long> after = AFTER_MILLIS.stream().map(TimeUnit.MILLISECONDS::toMicros).toList();
    List<SortedMap<String, Object>> quorums = new ArrayList<>();
    for (int r = 1; r <= n; r++)
      for (int w = 1; w <= n; w++) {
        List<Double> shares = staleness.shares(r, w, after);
        if (shares.isEmpty()) continue;
        SortedMap<String, Object> quorum = new TreeMap<>();
        quorum.put("r", r);
        quorum.put("w", w);
        quorum.put("stale", shares);
        quorums.add(quorum);
      }
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("n_val", n);
    tree.put("reads", reads.size());
    tree.put("writes", writes.size());
    tree.put("quorums", quorums);
    return tree;
  }
}
