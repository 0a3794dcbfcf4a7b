package io.gramme.http.probe;

import io.gramme.core.causality.PeerClock;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.service.metrics.MetricSample;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Estimates the clock difference to each peer. A response contains the peer's time, which was read
 * between the request and the response. The middle of this interval is the best estimate, and half
 * the round trip is the maximum error (Cristian 1989). Of the last eight responses, the one with
 * the shortest round trip counts. Thread-safe.
 */
public final class PeerClocks {

  /** The age at which a sample expires. */
  static final long MAX_AGE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** A large ring probes four peers a second in turn. A majority must still have samples. */
  private static final long AGE_PER_PEER_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** A response that has waited through a pause would show a wrong clock. */
  private static final double MAX_TRIP_SECONDS = 5;

  private static final int SAMPLES_PER_PEER = 8;
  private static final int MAX_PEERS = 1_000;
  private static final double MILLIS = 1e3;
  private static final double NANOS = 1e9;
  private static final double NANOS_PER_MILLI = 1e6;

  private final LongSupplier wallMillis;
  private final LongSupplier nanos;
  private final SortedMap<NodeId, Deque<Sample>> samples = new TreeMap<>();

  /**
   * The measurement from one response.
   *
   * @param offsetMillis the peer's wall clock minus this node's monotonic clock
   * @param errorSeconds the maximum error: half the round trip
   * @param jumpMillis the peer's wall clock minus the time that the peer uses
   */
  private record Sample(
      long atNanos,
      double offsetMillis,
      double errorSeconds,
      long jumpMillis,
      boolean isConfirmed) {}

  /** Uses the clocks of this process. */
  public PeerClocks() {
    this(System::currentTimeMillis, System::nanoTime);
  }

  /**
   * @param wallMillis the wall clock, in milliseconds since 1970
   * @param nanos a monotonic clock
   */
  PeerClocks(LongSupplier wallMillis, LongSupplier nanos) {
    this.wallMillis = wallMillis;
    this.nanos = nanos;
  }

  /** The current time, for {@link #addSample}. */
  public long now() {
    return nanos.getAsLong();
  }

  /**
   * Adds the time in a response of a peer.
   *
   * @param startNanos the start of the request, from {@link #now}
   * @param peerMillis the peer's wall clock, in milliseconds since 1970
   * @param jumpMillis the peer's wall clock minus the time that the peer uses
   * @param isConfirmed whether a majority has confirmed that time
   */
  public synchronized void addSample(
      NodeId peer, long startNanos, long peerMillis, long jumpMillis, boolean isConfirmed) {
    long atNanos = now();
    double tripSeconds = Math.max(0, atNanos - startNanos) / NANOS;
    double offset = peerMillis + tripSeconds / 2 * MILLIS - atNanos / NANOS_PER_MILLI;
    if (tripSeconds > MAX_TRIP_SECONDS) return;
    removeExpired(atNanos);
    if (samples.size() >= MAX_PEERS && !samples.containsKey(peer)) return;
    Deque<Sample> last = samples.computeIfAbsent(peer, any -> new ArrayDeque<>());
    last.addLast(new Sample(atNanos, offset, tripSeconds / 2, jumpMillis, isConfirmed));
    if (last.size() > SAMPLES_PER_PEER) last.removeFirst();
  }

  /** The clock difference of each peer with a recent sample. */
  public synchronized List<MetricSample> samples() {
    long atNanos = now();
    double own = wallMillis.getAsLong() - atNanos / NANOS_PER_MILLI;
    removeExpired(atNanos);
    List<MetricSample> all = new ArrayList<>();
    samples.forEach((peer, last) ->
        best(last)
            .ifPresent(it -> {
              double ahead = (it.offsetMillis() - own) / MILLIS;
              all.add(new MetricSample(Metric.CLOCK_SKEW_SECONDS, peer.value(), ahead));
              all.add(
                  new MetricSample(
                      Metric.CLOCK_UNCERTAINTY_SECONDS, peer.value(), it.errorSeconds()));
            }));
    return all;
  }

  /** The last sample of each peer, if it is recent. */
  public synchronized List<PeerClock> latest() {
    removeExpired(now());
    return samples.entrySet().stream()
        .map(it -> clockOf(it.getKey(), it.getValue().getLast()))
        .toList();
  }

  private static PeerClock clockOf(NodeId peer, Sample it) {
    return new PeerClock(peer, Math.round(it.offsetMillis()), it.jumpMillis(), it.isConfirmed());
  }

  private static Optional<Sample> best(Deque<Sample> last) {
    return last.stream().min(Comparator.comparingDouble(Sample::errorSeconds));
  }

  private void removeExpired(long nowNanos) {
    long maxAgeNanos = Math.max(MAX_AGE_NANOS, samples.size() * AGE_PER_PEER_NANOS);
    samples.values().forEach(last -> last.removeIf(it -> nowNanos - it.atNanos() >= maxAgeNanos));
    samples.values().removeIf(Deque::isEmpty);
  }
}
