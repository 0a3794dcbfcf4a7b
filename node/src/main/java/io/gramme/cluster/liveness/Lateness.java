package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Judges which nodes are <i>late</i>: reachable, but much slower than the others and than their own
 * past. This node is among them. Lateness changes only the order in which requests ask nodes, and
 * no quorum, hint or membership. Thread-safe.
 *
 * <p>A response time has two parts. The <i>distance</i> of a node is its fastest response, so a
 * distant zone is not late. The rest is compared with the median of the other nodes, so a ring in
 * which all are slow has no late node either.
 */
public final class Lateness {
  /**
   * The kinds of messages, whose times differ. A node that is late for reads or writes is late for
   * all: with a slow disk, it returns a new value only after its sync.
   */
  public enum Work {
    READ,
    WRITE,
    SCAN
  }

  /** Pauses of a healthy JVM are shorter, and a second attempt still meets an SLA of 300 ms. */
  private static final long MIN_LIMIT_NANOS = Duration.ofMillis(75).toNanos();

  /** The limit, as a multiple of what the other nodes have needed recently. */
  private static final int FACTOR = 3;

  /** A node that is slower from its start is ill, and not distant. */
  private static final long MAX_DISTANCE_NANOS = Duration.ofMillis(150).toNanos();

  /** Smaller differences are chance, and must not send all requests to one node. */
  private static final long DISTANCE_STEP_NANOS = Duration.ofMillis(2).toNanos();

  private static final long JUDGE_EVERY_NANOS = Duration.ofMillis(25).toNanos();
  private static final Duration AFTER_START = Duration.ofSeconds(5);
  private static final Duration BEFORE_STOP = Duration.ofSeconds(30);
  private static final List<Work> WORKS = List.of(Work.values());

  private static final class Node {
    private final List<ResponseTimes> times =
        WORKS.stream().map(any -> new ResponseTimes()).toList();
    private volatile long fastestNanos = Long.MAX_VALUE;

    /** The node starts or stops. That is no illness. */
    private long avoidedUntil;

    ResponseTimes of(Work work) {
      return times.get(work.ordinal());
    }

    long distanceNanos() {
      long fastest = fastestNanos;
      return fastest == Long.MAX_VALUE ? 0 : Math.min(fastest, MAX_DISTANCE_NANOS);
    }

    long delayNanos(Work work, long now) {
      return of(work).recent(now) - distanceNanos();
    }
  }

  /**
   * @param limitNanos what a response may take, beyond the distance of its node
   */
  private record Verdict(Set<NodeId> late, long limitNanos) {}

  private final LongSupplier nanos;
  private final LongSupplier stalledNanos;
  private final long startNanos;
  private final Map<NodeId, Node> nodes = new ConcurrentHashMap<>();
  private volatile Map<Work, Verdict> verdicts = Map.of();
  private volatile long validUntil;
  private long seenStalledNanos;

  /** For a node that never stalls. */
  public Lateness(LongSupplier nanos) {
    this(nanos, () -> 0);
  }

  /**
   * @param nanos a clock that never goes back. It runs during stalls, because a response that seems
   *     to take no time would make a distant node near
   * @param stalledNanos see {@link RunningClock#stalledNanos}
   */
  public Lateness(LongSupplier nanos, LongSupplier stalledNanos) {
    this.nanos = nanos;
    this.stalledNanos = stalledNanos;
    startNanos = nanos.getAsLong();
  }

  /**
   * A message leaves for a node, which responds without waiting for another one.
   *
   * @param number what the response repeats; not 0
   */
  public void onSent(NodeId to, Work work, long number) {
    ResponseTimes times = node(to).of(work);
    if (!times.awaits(ResponseTimes.NONE)) return;
    synchronized (this) {
      times.onSent(number, now());
    }
  }

  /** A node has responded, also if its request has ended. */
  public void onResponse(NodeId from, long number) {
    Node node = nodes.get(from);
    if (node == null || number == ResponseTimes.NONE) return;
    for (ResponseTimes times : node.times) if (times.awaits(number)) measure(node, times);
  }

  /** Another node has done in time what this one was asked to do first. */
  public synchronized void onOvertaken(NodeId node, Work work) {
    ResponseTimes times = node(node).of(work);
    if (times.isLate(now())) return;
    times.onOverdue(now());
    validUntil = 0;
  }

  /** A node has announced its stop. */
  public void onStopping(NodeId node) {
    avoid(node(node), BEFORE_STOP);
  }

  /** A node has become unreachable, or its process has ended. */
  public synchronized void onLost(NodeId id) {
    Node node = node(id);
    node.times.forEach(ResponseTimes::onLost);
    node.fastestNanos = Long.MAX_VALUE;
  }

  /**
   * A known node has a new process, whose code is cold. A mere return does not count: after a
   * network fault at this node, all others return.
   */
  public void onStarted(NodeId id) {
    Node node = nodes.get(id);
    if (node != null) avoid(node, AFTER_START);
  }

  /** Deletes the data of all other nodes. */
  public void retain(Predicate<NodeId> isMember) {
    nodes.keySet().removeIf(isMember.negate());
  }

  /** The nodes that a request should ask last. */
  public Set<NodeId> late(Work work) {
    return verdict(work).late();
  }

  /** The nodes whose lateness lasts, for operators: by their reads, or else by their writes. */
  public synchronized Map<NodeId, Work> lasting() {
    judge();
    Map<NodeId, Work> lasting = new HashMap<>();
    nodes.forEach((id, node) -> {
      if (node.of(Work.READ).staysLate(now())) lasting.put(id, Work.READ);
      else if (node.of(Work.WRITE).staysLate(now())) lasting.put(id, Work.WRITE);
    });
    return lasting;
  }

  /** The time after which one of some nodes is overdue, also if it must ask the others first. */
  public Duration overdueAfter(Work work, List<NodeId> among) {
    long distance = 0;
    for (NodeId node : among) distance = Math.max(distance, distanceNanos(node));
    return Duration.ofNanos(verdict(work).limitNanos() + 2 * distance);
  }

  /** The rank of a node by its distance, from 0. The nodes of one zone have the same. */
  public long distanceRank(NodeId node) {
    return distanceNanos(node) / DISTANCE_STEP_NANOS;
  }

  private synchronized void measure(Node node, ResponseTimes times) {
    long now = now();
    excuseOwnStall(now);
    node.fastestNanos = Math.min(node.fastestNanos, times.onResponse(now));
    if (now >= validUntil) judge();
  }

  private synchronized void avoid(Node node, Duration time) {
    node.avoidedUntil = now() + time.toNanos();
    node.times.forEach(it -> it.onRestart(now()));
    validUntil = 0;
  }

  private Verdict verdict(Work work) {
    if (now() >= validUntil) judge();
    return verdicts.get(work);
  }

  private synchronized void judge() {
    long now = now();
    if (now < validUntil) return;
    excuseOwnStall(now);
    Map<Work, Verdict> next = new EnumMap<>(Work.class);
    for (Work work : WORKS) next.put(work, judge(work, now));
    verdicts = next;
    validUntil = now + JUDGE_EVERY_NANOS;
  }

  private void excuseOwnStall(long now) {
    long stalled = stalledNanos.getAsLong();
    if (stalled == seenStalledNanos) return;
    seenStalledNanos = stalled;
    for (Node node : nodes.values()) node.times.forEach(it -> it.onOwnStall(now));
  }

  private Verdict judge(Work work, long now) {
    long limit = Math.max(MIN_LIMIT_NANOS, FACTOR * medianDelayNanos(work, now));
    List<NodeId> late = new ArrayList<>();
    nodes.forEach((id, node) -> {
      node.of(work).judge(limit + node.distanceNanos(), now);
      if (node.of(work).isLate(now)
          || node.of(Work.READ).isLate(now)
          || node.of(Work.WRITE).isLate(now)
          || now < node.avoidedUntil) late.add(id);
    });
    return new Verdict(Set.copyOf(late), limit);
  }

  /** Neither a minority nor the slower of two nodes has an effect on it. */
  private long medianDelayNanos(Work work, long now) {
    List<Long> delays = new ArrayList<>();
    for (Node node : nodes.values())
      if (node.of(work).isKnown()) delays.add(node.delayNanos(work, now));
    Collections.sort(delays);
    return delays.size() < 2 ? 0 : delays.get(Math.min(delays.size() / 2, delays.size() - 2));
  }

  private long distanceNanos(NodeId id) {
    Node node = nodes.get(id);
    return node == null ? 0 : node.distanceNanos();
  }

  private Node node(NodeId id) {
    Node known = nodes.get(id);
    return known != null ? known : nodes.computeIfAbsent(id, any -> new Node());
  }

  private long now() {
    return nanos.getAsLong() - startNanos;
  }
}
