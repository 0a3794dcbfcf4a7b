package io.gramme.cluster.liveness;

import io.gramme.cluster.liveness.Peers.Peer;
import io.gramme.core.model.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The address of each peer's actors, and the time of its last answer. Data of a later start
 * replaces data of an earlier one. The reverse happens only when the later start has stopped
 * answering: a node with a new disk can have a lower count, until it has received the ring.
 *
 * @param byId no code changes this map. It is not copied or wrapped, because a large ring has many
 *     answers
 */
record PeerAddresses(Map<NodeId, Entry> byId) {

  static final PeerAddresses NONE = new PeerAddresses(Map.of());

  private static final long NEVER = Long.MIN_VALUE / 2;

  /**
   * One peer.
   *
   * @param address of its actors
   * @param paths of its actors
   * @param startCount the number of the start with that address
   * @param answeredMillis the time of the last answer of that start, by a monotonic clock
   * @param missedProbes the number of probes since then without an answer
   * @param suspectedMillis the time since which the cluster suspects the peer; {@link
   *     #NOT_SUSPECTED} if it does not
   */
  record Entry(
      String address,
      RingPaths paths,
      long startCount,
      long answeredMillis,
      int missedProbes,
      long suspectedMillis) {

    private static final long NOT_SUSPECTED = Long.MAX_VALUE;

    /** A busy node can miss one probe. */
    private static final int MAX_MISSED_PROBES = 1;

    /** The validity of an answer from a peer that no member of the cluster monitors. */
    private static final long VALID_MILLIS = 2_500;

    /** A start that has not answered a probe. */
    static Entry reported(String address, RingPaths paths, long startCount) {
      return new Entry(address, paths, startCount, NEVER, 0, NOT_SUSPECTED);
    }

    boolean hasAnswered() {
      return answeredMillis != NEVER;
    }

    /**
     * Whether the peer is reachable from this node. Its own heartbeats decide, or else its probes.
     */
    boolean isReachable(ClusterReport report, long nowMillis) {
      return switch (report) {
        case ANSWERS -> true;
        case SILENT -> false;
        case PRESENT -> missedProbes <= MAX_MISSED_PROBES;
        case SUSPECTED -> answeredMillis > suspectedMillis && missedProbes <= MAX_MISSED_PROBES;
        case ABSENT -> nowMillis - answeredMillis < VALID_MILLIS;
      };
    }

    /**
     * Whether this node should probe the peer soon.
     *
     * @param repeatMillis the time after which it probes a suspected peer again
     */
    boolean isUncertain(ClusterReport report, long nowMillis, long repeatMillis) {
      return switch (report) {
        case ANSWERS, SILENT -> false;
        case PRESENT -> missedProbes > 0;
        case SUSPECTED ->
            !isReachable(report, nowMillis)
                || missedProbes > 0
                || nowMillis - answeredMillis >= repeatMillis;
        case ABSENT -> nowMillis - answeredMillis >= VALID_MILLIS / 2;
      };
    }

    /** Probes from before a suspicion, and before its end, do not count. */
    private Entry after(ClusterReport report, long nowMillis) {
      boolean isSuspected = report == ClusterReport.SUSPECTED;
      return isSuspected == (suspectedMillis != NOT_SUSPECTED)
          ? this
          : new Entry(
              address,
              paths,
              startCount,
              answeredMillis,
              0,
              isSuspected ? nowMillis : NOT_SUSPECTED);
    }

    private Entry missed() {
      return new Entry(
          address, paths, startCount, answeredMillis, missedProbes + 1, suspectedMillis);
    }
  }

  /** Adds the answer of a peer to a probe. */
  PeerAddresses answered(ProbeAnswer answer, RingPaths paths, long nowMillis) {
    Entry before = byId.get(answer.id());
    // A late answer looks the same, but at most two probes of a peer are in flight.
    if (before != null
        && before.startCount() > answer.startCount()
        && before.missedProbes() <= Entry.MAX_MISSED_PROBES)
      return with(answer.id(), before.missed());
    boolean isSame = before != null && before.startCount() == answer.startCount();
    long suspectedMillis = isSame ? before.suspectedMillis() : Entry.NOT_SUSPECTED;
    return with(
        answer.id(),
        new Entry(answer.address(), paths, answer.startCount(), nowMillis, 0, suspectedMillis));
  }

  /** Adds a peer that the Pekko cluster reports. */
  PeerAddresses reported(NodeStart start, String address, RingPaths paths) {
    long startCount = start.startCount();
    Entry before = byId.get(start.id());
    boolean isSame =
        before != null && before.startCount() == startCount && before.address().equals(address);
    if (isSame || before != null && before.startCount() > startCount) return this;
    return with(start.id(), Entry.reported(address, paths, startCount));
  }

  /** Adds probes that these peers have not answered. */
  PeerAddresses missed(Set<NodeId> silent) {
    if (silent.stream().noneMatch(byId::containsKey)) return this;
    Map<NodeId, Entry> more = new HashMap<>(byId);
    for (NodeId id : silent) more.computeIfPresent(id, (it, entry) -> entry.missed());
    return new PeerAddresses(more);
  }

  /** Follows the reports of the cluster. */
  PeerAddresses after(Function<Entry, ClusterReport> reports, long nowMillis) {
    Map<NodeId, Entry> changed = new HashMap<>();
    byId.forEach((id, entry) -> {
      Entry next = entry.after(reports.apply(entry), nowMillis);
      if (next != entry) changed.put(id, next);
    });
    if (changed.isEmpty()) return this;
    Map<NodeId, Entry> all = new HashMap<>(byId);
    all.putAll(changed);
    return new PeerAddresses(all);
  }

  private PeerAddresses with(NodeId id, Entry entry) {
    Map<NodeId, Entry> more = new HashMap<>(byId);
    more.put(id, entry);
    return new PeerAddresses(more);
  }

  /** The entries of the nodes that match. */
  PeerAddresses only(Predicate<NodeId> isWanted) {
    Map<NodeId, Entry> fewer = new HashMap<>(byId);
    fewer.keySet().removeIf(isWanted.negate());
    return fewer.size() == byId.size() ? this : new PeerAddresses(fewer);
  }

  /** Whether the last known start of a peer has answered since a point in time. */
  boolean answeredSince(NodeId id, long millis) {
    Entry entry = byId.get(id);
    return entry != null && entry.answeredMillis() >= millis;
  }

  /** All peers, each as a function of its entry. */
  Peers peers(BiFunction<NodeId, Entry, Peer> toPeer) {
    Map<NodeId, Peer> peers = new HashMap<>();
    byId.forEach((id, entry) -> peers.put(id, toPeer.apply(id, entry)));
    return new Peers(peers);
  }
}
