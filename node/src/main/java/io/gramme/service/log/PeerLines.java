package io.gramme.service.log;

import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.OptionalLong;

/** Decides what the log says about the reachability of one peer. Not thread-safe. */
final class PeerLines {

  /** Nodes that start together need some time to find each other. */
  static final long FIRST_CONTACT_MILLIS = 20_000;

  /** A peer is steady when its reachability has not changed for this time. */
  static final long STEADY_MILLIS = 60_000;

  /** After this number of outages, the log is silent about a peer until it is steady. */
  static final int MAX_OUTAGES = 3;

  private final NodeId peer;
  private boolean isReachable;
  private boolean hasLines;
  private long changedMillis;
  private int outages;

  /** The start of the peer that the log has described last. */
  private OptionalLong knownStart = OptionalLong.empty();

  PeerLines(NodeId peer, long nowMillis) {
    this.peer = peer;
    this.changedMillis = nowMillis;
  }

  /**
   * The lines for the current state of the peer.
   *
   * @param start the start count in its last answer to a probe
   */
  List<Line> next(boolean isReachableNow, OptionalLong start, long nowMillis) {
    long unchangedMillis = nowMillis - changedMillis;
    boolean isChanged = isReachableNow != isReachable;
    isReachable = isReachableNow;
    if (isChanged) changedMillis = nowMillis;
    if (knownStart.isEmpty()) knownStart = start;
    if (!hasLines) return firstContact(unchangedMillis);
    if (isChanged) return isReachable ? returned(unchangedMillis, start) : lost();
    if (unchangedMillis >= STEADY_MILLIS && outages > 0) return steady(unchangedMillis, start);
    return isReachable && !isFlapping() && takeRestart(start)
        ? List.of(Line.info(peer + " has restarted."))
        : List.of();
  }

  private List<Line> firstContact(long waitedMillis) {
    if (!isReachable && waitedMillis < FIRST_CONTACT_MILLIS) return List.of();
    hasLines = true;
    return isReachable ? List.of(Line.info(peer + " is reachable.")) : lost();
  }

  private List<Line> lost() {
    outages++;
    if (!isFlapping()) return List.of(Line.warning(peer + " is unreachable."));
    if (outages > MAX_OUTAGES + 1) return List.of();
    return List.of(
        Line.warning(
            peer
                + " is unreachable again and again. Its next line follows after a steady minute."));
  }

  private List<Line> returned(long absentMillis, OptionalLong start) {
    if (isFlapping()) return List.of();
    String text = peer + " is reachable again after " + Line.duration(absentMillis) + ".";
    return List.of(Line.info(text + restart(start)));
  }

  private List<Line> steady(long millis, OptionalLong start) {
    boolean wasFlapping = isFlapping();
    String since = " for " + Line.duration(millis) + ", after " + outages + " outages.";
    outages = 0;
    if (!wasFlapping) return List.of();
    return List.of(
        isReachable
            ? Line.info(peer + " has been reachable" + since + restart(start))
            : Line.warning(peer + " has been unreachable" + since));
  }

  private boolean isFlapping() {
    return outages > MAX_OUTAGES;
  }

  private String restart(OptionalLong start) {
    return takeRestart(start) ? " It has restarted." : "";
  }

  /** Returns true once for each new start. */
  private boolean takeRestart(OptionalLong start) {
    if (start.isEmpty() || start.equals(knownStart)) return false;
    knownStart = start;
    return true;
  }
}
