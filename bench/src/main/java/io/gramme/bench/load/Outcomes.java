package io.gramme.bench.load;

import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * The outcomes of requests since the last {@link #take}. Thread-safe: a lock keeps all data of a
 * request in one interval.
 *
 * <p>Latencies include failed requests, because their clients have waited too.
 */
final class Outcomes {

  /** The highest latency of the histograms: one hour. Their error is below 0.1 %. */
  private static final long MAX_MICROS = 3_600_000_000L;

  private static final int DIGITS = 3;

  private final Listener listener;
  private Histogram reads = latencies();
  private Histogram writes = latencies();
  private long successes;
  private SortedMap<String, Long> errors = new TreeMap<>();

  /** Failures that a node does not name. */
  enum Failure {
    /** The node closed the connection, or it broke. */
    BROKEN_CONNECTION,
    /** No connection could be opened. */
    NO_CONNECTION,
    /** There was no response within the timeout. */
    TIMED_OUT,
    /** The value had another length than expected. */
    WRONG_LENGTH,
    /** A query returned more or fewer keys than have its term. */
    WRONG_NUMBER_OF_RESULTS,
    /** The response was not valid in its protocol. */
    MALFORMED_ANSWER,
    /** In an open loop, no connection was available for the request before the end. */
    NEVER_SENT;

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * The outcomes of an interval.
   *
   * @param reads the latencies of reads
   * @param writes the latencies of writes
   * @param successes the number of successful requests
   * @param errors the number of errors, by status or failure
   */
  record Interval(
      Histogram reads, Histogram writes, long successes, SortedMap<String, Long> errors) {}

  /** Receives each request when it ends. */
  @FunctionalInterface
  interface Listener {
    void onEnded(long nanos, boolean hasFailed);
  }

  Outcomes() {
    this((nanos, hasFailed) -> {});
  }

  Outcomes(Listener listener) {
    this.listener = listener;
  }

  /** An empty histogram. */
  static Histogram latencies() {
    return new Histogram(1, MAX_MICROS, DIGITS);
  }

  /** Counts a successful request. */
  synchronized void succeeded(Request.Kind kind, long nanos) {
    successes++;
    listener.onEnded(nanos, false);
    took(kind, nanos);
  }

  /** Counts a failed request by its status, the text of its error, or that of a failure. */
  synchronized void failed(Request.Kind kind, String error, long nanos) {
    errors.merge(error, 1L, Long::sum);
    listener.onEnded(nanos, true);
    took(kind, nanos);
  }

  /** Counts a failure without a request. */
  synchronized void failed(Failure failure) {
    errors.merge(failure.text(), 1L, Long::sum);
  }

  /** Returns the outcomes since the last call, and starts a new interval. */
  synchronized Interval take() {
    Interval taken = new Interval(reads, writes, successes, errors);
    reads = latencies();
    writes = latencies();
    successes = 0;
    errors = new TreeMap<>();
    return taken;
  }

  private void took(Request.Kind kind, long nanos) {
    long micros = Math.max(1, Math.min(nanos / 1000, MAX_MICROS));
    (kind.reads() ? reads : writes).recordValue(micros);
  }
}
