package io.gramme.service.feed;

import io.gramme.core.model.Blob;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.core.model.NodeId;
import io.gramme.service.feed.Cursor.Place;
import io.gramme.service.feed.Feeds.Gone;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Moves a {@link Cursor} over one page, and decides whether changes may be missing.
 *
 * <p>If the last change of a key that a consumer has received is stale, a majority of the replicas
 * was stale at that read. Each of them logs the key when it is repaired. The consumer therefore
 * receives the key again as long as fewer than a majority of the logs are lost.
 */
final class FeedProgress {

  /** A place with an id that no log is expected to have. */
  private static final Place IN_OTHER_LOG = new Place(-1, LogPosition.BEGINNING);

  private final Cursor from;
  private final FeedRing ring;
  private final long nowMillis;
  private final int replicas;
  private final SortedMap<Digest, Place> places = new TreeMap<>();
  private final SortedSet<Digest> lost;

  /** Whether a node can have logged and reaped a delete since the cursor, and then lost its log. */
  private final boolean isOld;

  FeedProgress(Cursor from, FeedPlan plan, long nowMillis) {
    this.from = from;
    this.nowMillis = nowMillis;
    ring = plan.ring();
    replicas = Math.min(from.replicas(), ring.replicas(plan.nVal()));
    lost = new TreeSet<>(from.lost());
    isOld = Math.abs(nowMillis - from.millis()) >= plan.reapDelay().toMillis();
    ring.participants().forEach(this::addPlace);
    if (!isAhead()) loseFormerMembers();
  }

  private void addPlace(Digest node, NodeId name) {
    Place place = from.places().getOrDefault(node, Place.UNKNOWN);
    // The cursor is from a node that has already seen this one complete its leave.
    boolean mayHaveLeft = isAhead() || from.epoch() == ring.epoch() && ring.isLeaving(name);
    if (mayHaveLeft && !from.places().containsKey(node)) return;
    places.put(node, place);
    if (isOld && !place.isKnown() && !isAhead()) lost.add(node);
  }

  private void loseFormerMembers() {
    SortedSet<Digest> former = new TreeSet<>(from.places().keySet());
    if (from.epoch() < ring.epoch())
      for (NodeId member : ring.membersSince(from.epoch())) former.add(Digest.of(member));
    former.removeAll(places.keySet());
    lost.addAll(former);
  }

  /** Whether the cursor has a later ring than this node, which then lacks some members. */
  boolean isAhead() {
    return from.epoch() > ring.epoch();
  }

  /** The place in each log from which the page reads. */
  SortedMap<Digest, Place> places() {
    return places;
  }

  /**
   * The place that a request names. A log that the cursor does not know may have replaced one, and
   * another id makes the present one name all keys of its node.
   */
  Place requestedPlace(Digest node) {
    return places.get(node).isKnown() ? places.get(node) : IN_OTHER_LOG;
  }

  private boolean awaitsLog(Digest node) {
    return !places.get(node).isKnown() && !lost.contains(node);
  }

  /** Checks the responses against the cursor; empty if no change can be missing. */
  Optional<Gone> check(SortedMap<Digest, LogPage> logs) {
    logs.forEach(this::enter);
    for (Map.Entry<Digest, LogPage> log : logs.entrySet())
      if (places.get(log.getKey()).position().isBefore(log.getValue().trimmed()))
        return gone(
            Gone.Cause.TRIMMED,
            "the cursor is too old: %s has deleted later changes (gramme.changes.retention)"
                .formatted(ring.nameOf(log.getKey())));
    if (hasLostMajority())
      return gone(
          Gone.Cause.LOST_LOGS,
          "changes may be missing: the change logs of %s are lost, and a key may have only %d %s"
              .formatted(lostNames(), replicas, replicas == 1 ? "replica" : "replicas"));
    if (isOld && ring.hasGapAfter(from.epoch()))
      return gone(
          Gone.Cause.RING_HISTORY,
          "changes may be missing: this node lacks versions of the ring since the cursor's epoch "
              + from.epoch());
    return Optional.empty();
  }

  /**
   * A new log that lacks its beginning is one lost log, and the others can replace it. The consumer
   * enters it at its oldest entry, so the trimming may overtake it there.
   */
  private void enter(Digest node, LogPage log) {
    boolean isOvertaken =
        lost.contains(node) && places.get(node).position().isBefore(log.trimmed());
    if (log.isContinued() && !isOvertaken) return;
    if (places.get(node).isKnown() || LogPosition.BEGINNING.isBefore(log.trimmed())) lost.add(node);
    places.put(node, new Place(log.id(), log.trimmed()));
  }

  private boolean hasLostMajority() {
    return lost.size() > replicas / 2;
  }

  /**
   * Whether so few logs have responded that a write to a majority of its replicas can be in none of
   * them, and that another part of the ring can have at least as many.
   */
  boolean isCutOff(int responses) {
    int missing = places.size() - responses;
    return missing > replicas / 2 && missing >= responses;
  }

  private String lostNames() {
    return lost.stream().map(ring::nameOf).sorted().collect(Collectors.joining(", "));
  }

  private static Optional<Gone> gone(Gone.Cause cause, String why) {
    return Optional.of(new Gone(cause, why));
  }

  /**
   * Moves each place up to the first entry whose key is not in the page.
   *
   * @return whether all logs have reached their ends
   */
  boolean advance(SortedMap<Digest, LogPage> logs, Set<Blob> keys) {
    boolean isComplete = logs.size() == places.size();
    for (Map.Entry<Digest, LogPage> log : logs.entrySet())
      isComplete &= advance(log.getKey(), log.getValue(), keys);
    if (isComplete) lost.clear();
    return isComplete;
  }

  private boolean advance(Digest node, LogPage log, Set<Blob> keys) {
    for (LogPage.Entry entry : log.entries()) {
      if (!keys.contains(entry.key())) return false;
      places.put(node, new Place(log.id(), entry.position()));
    }
    places.put(node, new Place(log.id(), log.end()));
    // Until a refill has ended, reaping can delete a tombstone that only the lost log has named.
    return !log.isCut() && !log.isRefilling();
  }

  /**
   * The cursor after the page. Its time stands still while a log is neither known nor lost: else a
   * busy consumer would never notice that this log was replaced before its first response.
   */
  Cursor cursor() {
    boolean awaitsLog = places.keySet().stream().anyMatch(this::awaitsLog);
    long millis = awaitsLog ? from.millis() : nowMillis;
    return new Cursor(
        from.ring(), from.bucket(), from.feed(), ring.epoch(), millis, replicas, places, lost);
  }

  /**
   * Moves each place to the end of its log, for a consumer that begins. The other logs are lost.
   *
   * @return whether enough logs have responded
   */
  boolean skipTo(SortedMap<Digest, LogPage> ends) {
    ends.forEach((node, log) -> places.put(node, new Place(log.id(), log.end())));
    lost.clear();
    lost.addAll(places.keySet());
    lost.removeAll(ends.keySet());
    return !hasLostMajority();
  }

  /**
   * Gives a log that has not responded to a first request a place from before that request. The log
   * stays lost, but needs to name all its keys only if it has been replaced since.
   */
  void beginAt(Digest node, Place earlier) {
    if (lost.contains(node)) places.put(node, earlier);
  }
}
