package io.gramme.repair.antientropy;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.TransferProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Decides which pair of replicas to compare next.
 *
 * <p>A pair is <i>urgent</i> if a partition of this node is unverified or needs a repair, or if the
 * ring has changed. Urgent pairs come first. Regular sessions follow, about one per pair in {@link
 * Settings#every}, at random times. The node that is earlier in the preference list starts them.
 * After a failure, the pair waits for a growing backoff.
 *
 * <p>When a peer becomes reachable, its regular sessions follow soon, but after the hints. Earlier
 * sessions would send the keys of the hints a second time. Whatever depends on a comparison makes
 * it urgent, and so never waits for hints.
 *
 * <p>During a transfer, all old and new replicas of the partition are compared with each other. The
 * exception is a new replica that does not store the partition yet: everything in it would differ.
 * Only its transfer requests a comparison.
 *
 * <p>Time and random numbers are arguments. Not thread-safe.
 */
public final class SessionScheduler {

  /** Hints begin to flow within two seconds after a return, and most have arrived by this time. */
  private static final long WAIT_FOR_HINTS_MILLIS = 10_000;

  /**
   * The frequency and the number of sessions.
   *
   * @param every average time between two regular comparisons of a pair
   * @param sessionsLimit maximum number of concurrent sessions that this node starts
   * @param shortestBackoff delay after the first failure; it doubles with each further failure
   */
  public record Settings(Duration every, int sessionsLimit, Duration shortestBackoff) {

    public Settings {
      if (every.toMillis() < 1 || shortestBackoff.toMillis() < 1 || sessionsLimit < 1)
        throw new IllegalArgumentException(
            every + ", " + shortestBackoff + ", " + sessionsLimit + " sessions");
    }

    /** One postponement: from 10 to 40 s, and less if regular sessions are frequent. */
    long waitForHintsMillis(RandomGenerator random) {
      long shortest = Math.min(WAIT_FOR_HINTS_MILLIS, every.toMillis() / 60);
      return (long) (shortest * (1 + 3 * random.nextDouble()));
    }
  }

  /**
   * A session to start now.
   *
   * @param minReplicas minimum replica count of the keys for which both nodes are primaries
   * @param isThorough whether to find keys whose bucket has a higher replica count than their
   *     record; true for the first session after the node has read the buckets or after a bucket
   *     has raised its count
   */
  public record Begin(ReplicaPair pair, int minReplicas, boolean isThorough) {}

  private record Slot(long millis, ReplicaPair pair) implements Comparable<Slot> {

    @Override
    public int compareTo(Slot other) {
      int byTime = Long.compare(millis, other.millis);
      return byTime != 0 ? byTime : pair.compareTo(other.pair);
    }
  }

  /**
   * A possible loss of data in a partition.
   *
   * @param lossCount number of losses that the vnodes have counted
   * @param sequence number after which comparisons count
   */
  private record Loss(int lossCount, long sequence) {}

  private final NodeId self;
  private final Settings settings;
  private final Map<ReplicaPair, PairState> states = new HashMap<>();
  private final SortedMap<Integer, List<PairState>> primaries = new TreeMap<>();
  private final TreeSet<Slot> urgent = new TreeSet<>();
  private final TreeSet<Slot> regular = new TreeSet<>();
  private final Map<ReplicaPair, Slot> slots = new HashMap<>();
  private final Map<Integer, Loss> losses = new HashMap<>();
  private final Map<Integer, Long> requests = new HashMap<>();
  private final Set<Integer> incoming = new HashSet<>();
  private Set<NodeId> reachable = Set.of();
  private Optional<Ring> ring = Optional.empty();
  private int maxReplicas;
  private int running;
  private long sequence;

  /** The sequence number at which a bucket last raised its replica count. */
  private long replicasRaisedAt = Long.MIN_VALUE;

  /** The sequence number at which each partition last stored one of the {@link LateRecords}. */
  private final Map<Integer, Long> lateRecordAt = new HashMap<>();

  public SessionScheduler(NodeId self, Settings settings) {
    this.self = self;
    this.settings = settings;
  }

  /**
   * Updates the pairs after the ring was read from disk or has changed.
   *
   * @return the partitions for which this node has become a primary; on the first call, those whose
   *     transfer has not ended
   */
  public SortedSet<Integer> onRing(Ring now, long nowMillis, RandomGenerator random) {
    boolean isFirst = ring.isEmpty();
    Set<Integer> before = Set.copyOf(primaries.keySet());
    ring = Optional.of(now);
    maxReplicas = Math.max(maxReplicas, now.version().replicas());
    updatePairs(now, isFirst, nowMillis, random);
    SortedSet<Integer> gained = new TreeSet<>(primaries.keySet());
    if (isFirst) gained.retainAll(incoming);
    else gained.removeAll(before);
    return gained;
  }

  /** Sets the reachable peers. */
  public void onPeers(Set<NodeId> peers, long nowMillis, RandomGenerator random) {
    Set<NodeId> returned = new HashSet<>(peers);
    returned.removeAll(reachable);
    reachable = Set.copyOf(peers);
    sequence++;
    for (PairState state : states.values()) {
      if (returned.contains(state.pair().peer())) {
        state.resetBackoff();
        if (state.startsSessions()) {
          state.onPeerReturned(sequence);
          state.postpone(nowMillis + settings.waitForHintsMillis(random));
        }
      }
      schedule(state);
    }
  }

  /**
   * Postpones the sessions that follow the return of a peer again, if they would begin soon.
   *
   * @param hintsRemain whether hints are still on their way to the peer or to this node
   * @param soonMillis the latest time of the next call
   */
  void onHints(Predicate<NodeId> hintsRemain, long soonMillis, RandomGenerator random) {
    for (Slot slot : regular.stream().takeWhile(it -> it.millis() <= soonMillis).toList()) {
      PairState state = states.get(slot.pair());
      if (!state.hasPeerReturned() || !hintsRemain.test(slot.pair().peer())) continue;
      state.postpone(soonMillis + settings.waitForHintsMillis(random));
      schedule(state);
    }
  }

  /**
   * Schedules a thorough comparison of every pair, after the buckets were read or one has raised
   * its replica count.
   *
   * @param maxBucketReplicas largest replica count of a bucket
   * @param isNew whether a bucket has raised its count since the node started
   */
  public void onReplicas(
      int maxBucketReplicas, boolean isNew, long nowMillis, RandomGenerator random) {
    if (maxBucketReplicas > maxReplicas) {
      maxReplicas = Math.min(maxBucketReplicas, ReplicationPolicy.MAX_REPLICAS);
      ring.ifPresent(same -> updatePairs(same, false, nowMillis, random));
    }
    replicasRaisedAt = ++sequence;
    for (PairState state : states.values()) {
      if (isNew && state.startsSessions()) state.request(sequence);
      schedule(state);
    }
  }

  /** For this partition, {@link #onUnfilled} needs thorough comparisons that begin after now. */
  void onLateRecord(int partition) {
    lateRecordAt.put(partition, ++sequence);
  }

  /**
   * Requests an urgent comparison of a partition with all its other primaries.
   *
   * @return the sequence number for {@link #isComparedSince}
   */
  public long requestComparison(int partition) {
    sequence++;
    requests.put(partition, sequence);
    for (PairState state : primaries.getOrDefault(partition, List.of())) {
      state.request(sequence);
      schedule(state);
    }
    return sequence;
  }

  /** Whether all pairs of the partition were compared since, or this node is not a primary. */
  public boolean isComparedSince(int partition, long since) {
    return primaries.getOrDefault(partition, List.of()).stream()
        .allMatch(state -> state.isComparedSince(since));
  }

  /**
   * Schedules the comparison of an unverified partition of this node.
   *
   * @param lossCount number of losses that the vnodes have counted
   * @return whether the partition was compared with all its other primaries since this loss; false
   *     if this node is not a primary
   */
  public boolean onUnverified(int partition, int lossCount) {
    if (!isPrimary(partition)) return false;
    Loss loss = losses.get(partition);
    if (loss == null || loss.lossCount() != lossCount) {
      loss =
          new Loss(
              lossCount, incoming.contains(partition) ? ++sequence : requestComparison(partition));
      losses.put(partition, loss);
    }
    return isComparedSince(partition, loss.sequence());
  }

  /**
   * Schedules the comparisons that have not ended since a bucket raised its replica count, also
   * those that a peer starts: this node does not learn their outcome.
   *
   * @return whether all have ended. False while any member is unreachable, because it may be the
   *     only one with the keys of its partitions
   */
  public boolean onUnfilled() {
    if (ring.isEmpty() || replicasRaisedAt == Long.MIN_VALUE) return false;
    boolean isCompared = true;
    for (PairState state : states.values()) {
      if (isFilled(state)) continue;
      isCompared = false;
      if (state.isRunning() || state.isUrgent() || incoming.contains(state.pair().partition()))
        continue;
      state.request(++sequence);
      schedule(state);
    }
    return isCompared
        && ring.get().participants().stream()
            .allMatch(node -> node.equals(self) || reachable.contains(node));
  }

  /** The sessions to start now, urgent ones first. They count as running until {@link #onEnded}. */
  public List<Begin> begin(long nowMillis) {
    List<Begin> started = new ArrayList<>();
    while (running < settings.sessionsLimit()) {
      Optional<Slot> due = due(urgent, nowMillis).or(() -> due(regular, nowMillis));
      if (due.isEmpty()) break;
      PairState state = states.get(due.get().pair());
      boolean isThorough = replicasRaisedAt != Long.MIN_VALUE && !isFilled(state);
      state.start(++sequence);
      running++;
      schedule(state);
      started.add(new Begin(state.pair(), state.minReplicas(), isThorough));
    }
    return started;
  }

  /** A session from {@link #begin} has ended. */
  public void onEnded(
      ReplicaPair pair, SessionOutcome outcome, long nowMillis, RandomGenerator random) {
    running--;
    sequence++;
    PairState state = states.get(pair);
    if (state != null) {
      state.end(outcome, settings, sequence, nowMillis, random.nextDouble());
      schedule(state);
    }
    if (outcome.maxReplicas() > maxReplicas) {
      maxReplicas = Math.min(outcome.maxReplicas(), ReplicationPolicy.MAX_REPLICAS);
      ring.ifPresent(same -> updatePairs(same, false, nowMillis, random));
    }
  }

  /** The partitions of which this node is a primary, for the largest replica count in use. */
  public SortedSet<Integer> primaryPartitions() {
    return new TreeSet<>(primaries.keySet());
  }

  /** Whether the partition is one of {@link #primaryPartitions}. */
  boolean isPrimary(int partition) {
    return primaries.containsKey(partition);
  }

  /** The number of running sessions. */
  public int running() {
    return running;
  }

  /** The states of all pairs, in no order. */
  Collection<PairState> states() {
    return List.copyOf(states.values());
  }

  private boolean isFilled(PairState state) {
    long lateAt = lateRecordAt.getOrDefault(state.pair().partition(), Long.MIN_VALUE);
    return state.isComparedSince(Math.max(replicasRaisedAt, lateAt));
  }

  /** A slot far in the future was set before the clock was turned back. It is due, too. */
  private Optional<Slot> due(TreeSet<Slot> slots, long nowMillis) {
    if (slots.isEmpty()) return Optional.empty();
    long latestMillis = nowMillis + 2 * settings.every().toMillis();
    if (slots.last().millis() > latestMillis) return Optional.of(slots.last());
    return Optional.of(slots.first()).filter(slot -> slot.millis() <= nowMillis);
  }

  /** Keeps the states of existing pairs. New pairs are urgent, except after a start of the node. */
  private void updatePairs(Ring ring, boolean isFirst, long nowMillis, RandomGenerator random) {
    Map<ReplicaPair, PairState> before = Map.copyOf(states);
    states.clear();
    primaries.clear();
    urgent.clear();
    regular.clear();
    slots.clear();
    sequence++;
    incoming.clear();
    if (!ring.participants().contains(self)) return;
    for (int partition = 0; partition < ring.partitions(); partition++) {
      if (ring.rank(partition, self) >= maxReplicas) continue;
      if (isIncoming(ring, partition, self)) incoming.add(partition);
      List<PairState> pairs = new ArrayList<>();
      for (NodeId peer : ring.replicaNodes(partition, maxReplicas)) {
        if (!isComparedWith(ring, partition, peer)) continue;
        ReplicaPair pair = new ReplicaPair(partition, peer);
        PairState state = before.get(pair);
        if (state == null) {
          long due = nowMillis + (long) (settings.every().toMillis() * random.nextDouble());
          state = new PairState(pair, due);
          if (incoming.contains(partition)) requestOf(partition).ifPresent(state::request);
          else if (!isFirst) state.request(sequence);
        }
        updateRanks(state, ring);
        pairs.add(state);
        states.put(pair, state);
        schedule(state);
      }
      primaries.put(partition, pairs);
    }
    requests.keySet().retainAll(primaries.keySet());
  }

  /**
   * The sequence number of the last requested comparison of a partition. The request also applies
   * to a new replica whose transfer ends later.
   */
  private Optional<Long> requestOf(int partition) {
    return Optional.ofNullable(requests.get(partition));
  }

  /** A comparison with a new replica before its transfer would send all data twice. */
  private boolean isComparedWith(Ring ring, int partition, NodeId peer) {
    return !peer.equals(self)
        && ring.participants().contains(peer)
        && !isIncoming(ring, partition, peer);
  }

  /** Whether a node is a new replica of the partition and has not fetched its data yet. */
  private boolean isIncoming(Ring ring, int partition, NodeId node) {
    if (!ring.gaining(partition).contains(node)) return false;
    int before = ring.originList(partition).indexOf(node);
    return (before < 0 || before >= maxReplicas)
        && !ring.progress().has(partition, node, TransferProgress.READY);
  }

  /** An old and a new replica can have the same rank. Then the earlier node of the list starts. */
  private void updateRanks(PairState state, Ring ring) {
    int partition = state.pair().partition();
    NodeId peer = state.pair().peer();
    int here = ring.rank(partition, self);
    int there = ring.rank(partition, peer);
    List<NodeId> replicaNodes = ring.replicaNodes(partition, maxReplicas);
    boolean isFirst =
        here < there || here == there && replicaNodes.indexOf(self) < replicaNodes.indexOf(peer);
    // The last thorough session has skipped the buckets for which this pair has only now become
    // primaries.
    if (Math.max(here, there) + 1 < state.minReplicas()) onLateRecord(partition);
    state.updateRanks(here, there, isFirst && !incoming.contains(partition));
  }

  private void schedule(PairState state) {
    unschedule(state);
    if (state.isRunning() || !reachable.contains(state.pair().peer())) return;
    Slot slot = new Slot(state.nextMillis(), state.pair());
    if (state.isUrgent()) urgent.add(slot);
    else if (state.startsSessions()) regular.add(slot);
    else return;
    slots.put(state.pair(), slot);
  }

  private void unschedule(PairState state) {
    Slot slot = slots.remove(state.pair());
    if (slot == null) return;
    urgent.remove(slot);
    regular.remove(slot);
  }
}
