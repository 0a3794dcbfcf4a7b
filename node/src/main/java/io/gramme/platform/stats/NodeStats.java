package io.gramme.platform.stats;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** The counters and latencies of one node. Thread-safe. */
public final class NodeStats {

  private final Map<Metric, LongAdder> counters = new EnumMap<>(Metric.class);
  private final Map<ConsensusOutcome, LongAdder> rounds = new EnumMap<>(ConsensusOutcome.class);
  private final Latency reads;
  private final Latency writes;
  private final MinuteCounts minute;
  private final SlowRequests slow;
  private final ReplicaSamples replicas = new ReplicaSamples();
  private final FailedRequests failed = new FailedRequests();
  private final FailingKeys failingKeys = new FailingKeys();
  private final History history;
  private final RefusedCommands refusedCommands;
  private final Backlogs backlogs = new Backlogs(System::nanoTime);

  /** Statistics with the default threshold for slow requests. */
  public NodeStats(long nowNanos) {
    this(nowNanos, Duration.ofMillis(30));
  }

  /**
   * @param slowAbove duration above which a request is slow
   */
  public NodeStats(long nowNanos, Duration slowAbove) {
    slow = new SlowRequests(slowAbove);
    for (Metric metric : Metric.COUNTERS) counters.put(metric, new LongAdder());
    for (ConsensusOutcome each : ConsensusOutcome.values()) rounds.put(each, new LongAdder());
    reads = new Latency(nowNanos);
    writes = new Latency(nowNanos);
    minute = new MinuteCounts(Metric.COUNTERS, nowNanos);
    history = new History(nowNanos);
    refusedCommands = new RefusedCommands(nowNanos);
  }

  public void count(Metric metric) {
    counters.get(metric).increment();
  }

  public void count(Metric metric, long times) {
    counters.get(metric).add(times);
  }

  public void count(ConsensusOutcome outcome) {
    rounds.get(outcome).increment();
  }

  /** The requests for consistent keys with this outcome, since the start of the node. */
  public long total(ConsensusOutcome outcome) {
    return rounds.get(outcome).sum();
  }

  /** The total since the start of the node. */
  public long total(Metric metric) {
    return counters.get(metric).sum();
  }

  /** The totals of all metrics that this object counts. */
  public Map<Metric, Long> totals() {
    Map<Metric, Long> totals = new EnumMap<>(Metric.class);
    counters.forEach((metric, count) -> totals.put(metric, count.sum()));
    return totals;
  }

  /**
   * The count of the last minute, or since the start of the node. Its error is the interval between
   * two calls of {@link #sample}.
   */
  public long lastMinute(Metric metric, long nowNanos) {
    return minute.since(metric, total(metric), nowNanos);
  }

  /** Samples all totals for {@link #lastMinute}, {@link #failed} and {@link #history}. */
  public void sample(long nowNanos) {
    minute.add(totals(), nowNanos);
    failed.sample(reads.total() + writes.total(), nowNanos);
    history.sample(reads, writes, failed.total(), nowNanos);
  }

  /** The requests of the last ten minutes. */
  public History history() {
    return history;
  }

  /** The requests that failed. */
  public FailedRequests failed() {
    return failed;
  }

  /** The keys at which background work fails. */
  public FailingKeys failingKeys() {
    return failingKeys;
  }

  /** The cleanup that is behind. */
  public Backlogs backlogs() {
    return backlogs;
  }

  public RefusedCommands refusedCommands() {
    return refusedCommands;
  }

  /** The latest slow requests. */
  public SlowRequests slow() {
    return slow;
  }

  /** The response times of replicas. */
  public ReplicaSamples replicas() {
    return replicas;
  }

  /** The latency of reads that this node coordinates, from request to outcome. */
  public Latency reads() {
    return reads;
  }

  /** The latency of writes that this node receives from clients, from request to outcome. */
  public Latency writes() {
    return writes;
  }

  /** The number of reads and writes of clients that have not ended. */
  public long keyRequestsInFlight() {
    return reads.inFlight() + writes.inFlight();
  }
}
