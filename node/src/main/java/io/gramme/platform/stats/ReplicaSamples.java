package io.gramme.platform.stats;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The response times of replicas in a sample of the requests that this node coordinated.
 * Thread-safe.
 */
public final class ReplicaSamples {

  /** One request of this number belongs to the sample, so that the others cost nothing. */
  private static final int EVERY = 16;

  /** The maximum number of reads, and of writes. A new one replaces the oldest. */
  static final int MAX_REQUESTS = 500;

  private final Deque<ReplicaDelays> reads = new ArrayDeque<>();
  private final Deque<ReplicaDelays> writes = new ArrayDeque<>();

  /** Whether a request belongs to the sample. */
  public static boolean contains(long request) {
    return request % EVERY == 0;
  }

  public void addRead(ReplicaDelays read) {
    add(reads, read);
  }

  public void addWrite(ReplicaDelays write) {
    add(writes, write);
  }

  private synchronized void add(Deque<ReplicaDelays> latest, ReplicaDelays delays) {
    if (latest.size() == MAX_REQUESTS) latest.removeFirst();
    latest.addLast(delays);
  }

  /** The latest reads with this number of replicas. */
  public synchronized List<ReplicaDelays> reads(int replicas) {
    return reads.stream().filter(read -> read.replicas() == replicas).toList();
  }

  /** The latest writes with this number of replicas. */
  public synchronized List<ReplicaDelays> writes(int replicas) {
    return writes.stream().filter(write -> write.replicas() == replicas).toList();
  }
}
