package io.gramme.service.status;

import io.gramme.documents.Consistency;
import io.gramme.platform.stats.ReplicaDelays;
import io.gramme.platform.stats.ReplicaSamples;
import io.gramme.platform.stats.Staleness;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Describes how often a read misses the latest acknowledged write, for all numbers of replicas. */
record ConsistencyReport(ReplicaSamples samples) {

  /** The times between a write and a read. */
  private static final List<Long> AFTER_MILLIS =
      List.of(0L, 1L, 2L, 5L, 10L, 20L, 50L, 100L, 1000L);

  /** The work grows with the square of the number, and larger ones are rare. */
  private static final int MAX_REPLICAS = 9;

  Consistency document() {
    List<Consistency.Estimate> estimates = new ArrayList<>();
    for (int n = 1; n <= MAX_REPLICAS; n++) {
      List<ReplicaDelays> reads = samples.reads(n);
      List<ReplicaDelays> writes = samples.writes(n);
      if (!reads.isEmpty() && !writes.isEmpty()) estimates.add(estimate(n, reads, writes));
    }
    return new Consistency(AFTER_MILLIS, estimates);
  }

  private static Consistency.Estimate estimate(
      int n, List<ReplicaDelays> reads, List<ReplicaDelays> writes) {
    Staleness staleness = new Staleness(reads, writes);
    List<Long> after = AFTER_MILLIS.stream().map(TimeUnit.MILLISECONDS::toMicros).toList();
    List<Consistency.Quorums> quorums = new ArrayList<>();
    for (int r = 1; r <= n; r++)
      for (int w = 1; w <= n; w++) {
        List<Double> shares = staleness.shares(r, w, after);
        if (!shares.isEmpty()) quorums.add(new Consistency.Quorums(r, w, shares));
      }
    return new Consistency.Estimate(n, reads.size(), writes.size(), quorums);
  }
}
