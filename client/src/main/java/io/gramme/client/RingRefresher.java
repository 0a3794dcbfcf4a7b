package io.gramme.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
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
  private final RingBoundary boundary;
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
    this.boundary = new RingBoundary(settings, transport, () -> refreshSoon(List.of()));
    this.threads = threads;
    this.counters = counters;
  }

  /** The latest known ring. */
  RingView view() {
    return view;
  }

  /** Sends requests only to nodes of this ring. */
  Transport transport() {
    return boundary;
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
    refreshSoon(List.of(node));
  }

  private void refreshSoon(List<Endpoint> first) {
    long last = lastCaused.get();
    long now = System.nanoTime();
    if (now - last < MIN_PAUSE.toNanos() || !lastCaused.compareAndSet(last, now)) return;
    refresh(first);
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

  /**
   * Asks the nodes in turn until one returns the ring. If none does, the client accepts another
   * identity in three cases: all seeds lead to it, it has taken the place of the known ring, or a
   * node still has the disk of a known member.
   */
  private RingView read(List<Endpoint> nodes) {
    List<Endpoint> foreign = new ArrayList<>();
    for (Endpoint node : nodes) {
      RingView found = read(node, boundary, () -> foreign.add(node));
      if (!found.isUnknown()) return adopt(found);
    }
    List<Endpoint> seeds = nodes.stream().filter(settings.seeds()::contains).toList();
    List<Endpoint> members = nodes.stream().filter(view.recipients()::containsKey).toList();
    // A client without routes reaches its members through the seeds.
    List<Endpoint> places = view.isUnknown() ? seeds : members;
    boolean isNamed = foreign.containsAll(seeds);
    for (Endpoint node : isNamed ? seeds : foreign) {
      RingView found = read(node, transport, () -> {});
      if (found.isUnknown()) continue;
      if (isNamed
          || seeds.contains(node) && hasTakenPlace(found, places, foreign)
          || boundary.hasDiskOf(view, node)) return adopt(found);
    }
    return view;
  }

  /**
   * Whether a ring is a restore in place: the known ring has lost most of its addresses, and the
   * other ring has some of them. If it has lost only half, the other ring must have all.
   *
   * @param places the addresses at which the client has looked for the known ring
   * @param foreign those at which another node has responded. A silent address proves nothing
   */
  private boolean hasTakenPlace(RingView found, List<Endpoint> places, List<Endpoint> foreign) {
    long lost = places.stream().filter(foreign::contains).count();
    Set<Endpoint> known = view.recipients().keySet();
    Set<Endpoint> others = found.recipients().keySet();
    return 2 * lost > places.size()
        ? !Collections.disjoint(known, others)
        : 2 * lost == places.size() && others.containsAll(known);
  }

  private RingView read(Endpoint node, Transport through, Runnable onRejection) {
    counters.ringReads.increment();
    try {
      return parsed(node, through.send(node, DOCUMENT, Deadline.in(settings.timeouts().attempt())));
    } catch (IOException | RuntimeException e) {
      if (RingBoundary.isRejection(e)) onRejection.run();
      return RingView.UNKNOWN;
    }
  }

  private RingView adopt(RingView found) {
    view = boundary.accept(found);
    knownEpoch = Long.toString(found.epoch());
    return view;
  }

  private static RingView parsed(Endpoint node, Response response) {
    return response.status() == HttpStatus.SC_OK
        ? RingDocument.parse(response.body(), node.isHttps())
        : RingView.UNKNOWN;
  }
}
