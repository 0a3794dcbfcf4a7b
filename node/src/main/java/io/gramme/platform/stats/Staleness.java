package io.gramme.platform.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Estimates how often a read misses the latest acknowledged write, from the response times of
 * replicas (Bailis et al., Probabilistically Bounded Staleness for Practical Partial Quorums,
 * 2012).
 *
 * <p>The estimate combines random writes with random reads. It assumes that a message and its
 * response take the same time, that any replica can be the fastest, and that nothing repairs a
 * replica between the write and the read. The first replica creates the version and sends it to the
 * others.
 */
public final class Staleness {

  /** The standard error is below one percent of the reads. */
  private static final int TRIALS = 4_000;

  private final List<ReplicaDelays> reads;
  private final List<ReplicaDelays> writes;

  /** Uses the samples of requests with the same number of replicas. */
  public Staleness(List<ReplicaDelays> reads, List<ReplicaDelays> writes) {
    this.reads = List.copyOf(reads);
    this.writes = List.copyOf(writes);
  }

  /**
   * The share of reads that miss the write, by the time between its acknowledgement and the read.
   *
   * @param r replicas that a read waits for
   * @param w replicas that a write waits for
   * @param afterMicros the times
   * @return one share per time; empty if no sampled requests reached that number of replicas
   */
  public List<Double> shares(int r, int w, List<Long> afterMicros) {
    List<ReplicaDelays> enoughReads = reads.stream().filter(it -> it.micros().size() >= r).toList();
    List<ReplicaDelays> enoughWrites =
        writes.stream().filter(it -> it.micros().size() >= w).toList();
    if (enoughReads.isEmpty() || enoughWrites.isEmpty()) return List.of();
    // The same samples always have the same result.
    Random random = new Random(1);
    long[] staleFor = new long[TRIALS];
    for (int i = 0; i < TRIALS; i++) {
      ReplicaDelays read = enoughReads.get(random.nextInt(enoughReads.size()));
      ReplicaDelays write = enoughWrites.get(random.nextInt(enoughWrites.size()));
      staleFor[i] = staleMicros(read, write, r, w, random);
    }
    List<Double> shares = new ArrayList<>();
    for (long after : afterMicros)
      shares.add((double) Arrays.stream(staleFor).filter(stale -> stale > after).count() / TRIALS);
    return shares;
  }

  /**
   * The time after the acknowledgement from which the read returns the write. It returns the write
   * as soon as one of its first {@code r} replicas has it.
   */
  private static long staleMicros(
      ReplicaDelays read, ReplicaDelays write, int r, int w, Random random) {
    long created = write.micros().get(0);
    long acknowledged = write.micros().get(w - 1);
    List<Long> written = write.all();
    Collections.shuffle(written, random);
    long stale = Long.MAX_VALUE;
    for (int i = 0; i < r; i++) {
      if (written.get(i) == Long.MAX_VALUE) continue;
      long arrivesAt = (created + written.get(i)) / 2;
      long readAfter = read.micros().get(i) / 2;
      stale = Math.min(stale, arrivesAt - acknowledged - readAfter);
    }
    return stale;
  }
}
