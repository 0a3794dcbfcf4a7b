package io.gramme.platform.admission;

import io.gramme.platform.admission.AdmissionView.Queue;
import io.gramme.platform.stats.Latency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides which request gets a slice, and when. All kinds of work share the rate of the {@link
 * SlicePlan}. Cleanup also gets the slices that writes have earned (see {@link Written}). Both
 * together stay within the maximum rate. Time is an argument. Not thread-safe.
 *
 * @param <A> the requester
 */
final class SliceGrants<A> {
  private static final double NANOS_PER_SECOND = 1e9;

  private final Admission.Dependencies node;
  private final SliceQueue<A> queue;
  private final Map<WorkKind, Queue> counts = new EnumMap<>(WorkKind.class);
  private LoadSignals signals = LoadSignals.NONE;
  private SlicePlan plan;
  private SliceBucket shared;
  private SliceBucket earned;
  private Written written;
  private long evaluatedNanos;
  private int usedOfShared;

  SliceGrants(Admission.Dependencies node, long nowNanos) {
    this.node = node;
    queue = new SliceQueue<>(node.queueLimit());
    for (WorkKind kind : WorkKind.values()) counts.put(kind, Queue.EMPTY);
    plan = SlicePlan.begin(node.bounds(), nowNanos);
    shared = SliceBucket.begin(plan.rate(), nowNanos);
    earned = new SliceBucket(0, 0, nowNanos);
    written = node.written().get();
    evaluatedNanos = nowNanos;
  }

  /** Adds a request. Returns false if the queue of its kind is full. */
  boolean add(WorkKind kind, SliceQueue.Request<A> request) {
    if (queue.add(kind, request)) return true;
    counts.put(kind, counts.get(kind).refusedOne());
    return false;
  }

  /** With other bounds, the rate begins at the minimum, as at the start. */
  void onBounds(SlicePlan.Bounds bounds, long nowNanos) {
    if (bounds.equals(plan.bounds())) return;
    plan = SlicePlan.begin(bounds, nowNanos);
    setRates(0, nowNanos);
  }

  /** Sets the rates of the next second. */
  void evaluate(long nowNanos) {
    double seconds = Math.max(1, (nowNanos - evaluatedNanos) / NANOS_PER_SECOND);
    Written now = node.written().get();
    signals = measure((int) Math.round(usedOfShared / seconds), nowNanos);
    plan = plan.evaluate(nowNanos, signals);
    setRates((int) Math.ceil(now.earnedSince(written, node.keysPerSlice()) / seconds), nowNanos);
    written = now;
    evaluatedNanos = nowNanos;
    usedOfShared = 0;
  }

  /** Returns the slices that are due now, and removes the requests that get them. */
  List<SliceQueue.Next<A>> grant(long nowNanos) {
    queue.removeAbandoned(nowNanos);
    List<SliceQueue.Next<A>> granted = new ArrayList<>();
    earned = grant(earned.at(nowNanos), WorkKind::isCleanup, granted);
    int ofEarned = granted.size();
    shared = grant(shared.at(nowNanos), any -> true, granted);
    usedOfShared += granted.size() - ofEarned;
    return granted;
  }

  /** The time from the last {@link #grant} to the next slice; empty if nothing needs one. */
  Optional<Duration> untilSlice() {
    if (!queue.hasAny(any -> true)) return Optional.empty();
    if (earned.rate() == 0 || !queue.hasAny(WorkKind::isCleanup))
      return Optional.of(shared.untilSlice());
    return Optional.of(Collections.min(List.of(shared.untilSlice(), earned.untilSlice())));
  }

  AdmissionView view(long nowNanos) {
    Map<WorkKind, Queue> current = new EnumMap<>(counts);
    current.replaceAll((kind, view) -> view.with(queue.waiting(kind)));
    return new AdmissionView(
        plan.rate(), plan.reason(), signals, plan.throttledFor(nowNanos), current);
  }

  private SliceBucket grant(
      SliceBucket bucket, Predicate<WorkKind> among, List<SliceQueue.Next<A>> granted) {
    SliceBucket left = bucket;
    while (left.hasSlice() && queue.hasAny(among)) {
      SliceQueue.Next<A> next = queue.next(among).orElseThrow();
      counts.put(next.kind(), counts.get(next.kind()).grantedOne());
      granted.add(next);
      left = left.take();
    }
    return left;
  }

  private void setRates(int earnedRate, long nowNanos) {
    shared = shared.withRate(plan.rate(), nowNanos);
    earned = earned.withRate(Math.min(earnedRate, plan.bounds().maxRate() - plan.rate()), nowNanos);
  }

  private LoadSignals measure(int usedRate, long now) {
    Latency reads = node.stats().reads();
    Latency writes = node.stats().writes();
    long sinceNanos = plan.recentSinceNanos(now);
    return new LoadSignals(
        new ForegroundLatency(reads.tailOfMinute(now), writes.tailOfMinute(now)),
        new ForegroundLatency(reads.tailSince(now, sinceNanos), writes.tailSince(now, sinceNanos)),
        node.stats().keyRequestsInFlight(),
        node.writeQueueMicros().getAsLong(),
        usedRate);
  }
}
