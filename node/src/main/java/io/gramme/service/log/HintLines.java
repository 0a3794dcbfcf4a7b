package io.gramme.service.log;

import io.gramme.core.model.NodeId;
import java.util.List;

/** Decides when the log reports the delivery of the hints for one node. Not thread-safe. */
final class HintLines {

  /** The hints of a slow node come and go all the time. One line then sums several deliveries. */
  static final long PAUSE_MILLIS = 30_000;

  private final NodeId target;
  private long reported;
  private long nextLineMillis = Long.MIN_VALUE;

  HintLines(NodeId target) {
    this.target = target;
  }

  /**
   * @param stored the hints that still wait
   * @param delivered all since the actors started
   * @param isReachable whether the target is; if not, other replicas can have taken its hints
   */
  List<Line> next(long stored, long delivered, boolean isReachable, long nowMillis) {
    // The count begins again when the actor of these hints restarts.
    reported = Math.min(reported, delivered);
    if (stored > 0 || delivered == reported || nowMillis < nextLineMillis) return List.of();
    String hints = Line.count(delivered - reported, "hint");
    reported = delivered;
    nextLineMillis = nowMillis + PAUSE_MILLIS;
    return List.of(
        Line.info("Delivered " + hints + (isReachable ? " to " : " for ") + target + "."));
  }
}
