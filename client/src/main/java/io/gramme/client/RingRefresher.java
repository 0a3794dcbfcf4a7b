package io.gramme.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * Keeps the client's copy of the ring up to date. It reads the ring periodically, and at once when
 * a response has a higher epoch, but not more often than every {@link #MIN_PAUSE}. Thread-safe.
 */
final class RingRefresher {

  /** The response header with the epoch of the node's ring. */
  static final String EPOCH_HEADER = "x-gramme-ring";

  /** The shortest time between two reads that responses cause. */
  static final Duration MIN_PAUSE = Duration.ofSeconds(1);

  private static final int MAX_DOCUMENT_BYTES = 64 << 20;
  private static final int MAX_CANDIDATES = 8;
  private static final PreparedRequest DOCUMENT =
      PreparedRequest.get(
          "/admin/ring",
          List.of(new BasicHeader("Accept", "application/json")),
          MAX_DOCUMENT_BYTES);

  private final ClientSettings settings;
  private final Transport transport;
  private final ClientThreads threads;
  private final ClientStats.Counters counters;
  private final AtomicLong lastCaused = new AtomicLong(System.nanoTime() - MIN_PAUSE.toNanos());
  private final AtomicReference<CompletableFuture<RingView>> reading =
      new AtomicReference<>(CompletableFuture.completedFuture(RingView.UNKNOWN));
  private volatile RingView view = RingView.UNKNOWN;

  /** The current epoch as a header value. Almost all responses have the same one. */
  private volatile String knownEpoch = "";

  RingRefresher(
      ClientSettings settings,
      Transport transport,
      ClientThreads threads,
      ClientStats.Counters counters) {
    this.settings = settings;
    this.transport = transport;
    this.threads = threads;
    this.counters = counters;
  }

  /** The latest known ring. */
  RingView view() {
    return view;
  }

  /** Starts the periodic reads. */
  void start() {
    refresh().whenComplete((done, failure) -> threads.after(settings.refreshEvery(), this::start));
  }

  /**
   * Receives the epoch in a response. If it is higher than the known one, reads the ring from that
   * node.
   */
  void onEpoch(Endpoint node, String epoch) {
    if (epoch.equals(knownEpoch)) return;
    if (!epoch.matches("[0-9]{1,18}") || Long.parseLong(epoch) <= view.epoch()) return;
    long last = lastCaused.get();
    long now = System.nanoTime();
    if (now - last < MIN_PAUSE.toNanos() || !lastCaused.compareAndSet(last, now)) return;
    refresh(List.of(node));
  }

  /**
   * Reads the ring now, from the first node that returns it. If none does, the known ring stays.
   *
   * @return the ring that is known afterwards; never fails
   */
  CompletableFuture<RingView> refresh() {
    return refresh(List.of());
  }

  private CompletableFuture<RingView> refresh(List<Endpoint> first) {
    CompletableFuture<RingView> result = new CompletableFuture<>();
    CompletableFuture<RingView> running = reading.get();
    if (!running.isDone() || !reading.compareAndSet(running, result)) return reading.get();
    try {
      threads.helpers().execute(() -> result.complete(read(candidates(first))));
    } catch (RejectedExecutionException closed) {
      result.complete(view);
    }
    return result;
  }

  /** Members from a random preference list, then seeds. The random choice balances the load. */
  private List<Endpoint> candidates(List<Endpoint> first) {
    Set<Endpoint> nodes = new LinkedHashSet<>(first);
    RingView known = view;
    if (!known.isUnknown()) {
      int partitions = known.preference().size();
      nodes.addAll(known.preference().get(ThreadLocalRandom.current().nextInt(partitions)));
    }
    List<Endpoint> some = nodes.stream().limit(MAX_CANDIDATES / 2).toList();
    Set<Endpoint> all = new LinkedHashSet<>(some);
    all.addAll(settings.seeds());
    return new ArrayList<>(all).subList(0, Math.min(MAX_CANDIDATES, all.size()));
  }

  /** Asks the nodes in turn until one returns a ring. */
  private RingView read(List<Endpoint> nodes) {
    for (Endpoint node : nodes) {
      counters.ringReads.increment();
      try {
        Deadline deadline = Deadline.in(settings.timeouts().attempt());
        RingView found = parsed(node, transport.send(node, DOCUMENT, deadline));
        if (found.isUnknown()) continue;
        view = found;
        knownEpoch = Long.toString(found.epoch());
        break;
      } catch (IOException | RuntimeException e) {
        // Try the next node.
      }
    }
    return view;
  }

  private static RingView parsed(Endpoint node, Response response) {
    return response.status() == HttpStatus.SC_OK
        ? RingDocument.parse(response.body(), node.isHttps())
        : RingView.UNKNOWN;
  }
}
