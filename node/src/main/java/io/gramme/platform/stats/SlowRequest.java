package io.gramme.platform.stats;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * A request that took long, and the steps in which it waited.
 *
 * @param operation what the node did, for example "read"
 * @param type bucket type; empty if it is unknown
 * @param isRefused whether the client received an error
 * @param startNanos start of the request, as {@link System#nanoTime}
 * @param steps successive steps. The first begins with the request, each other one when the one
 *     before it ends
 */
public record SlowRequest(
    String operation, String type, boolean isRefused, long startNanos, List<Step> steps) {

  /**
   * One step.
   *
   * @param cause what the request waited for, unless {@link Delays} has a more precise cause
   * @param peer name of the node that had to respond; empty except for {@link Wait#PEER}
   * @param endNanos end of the step, as {@link System#nanoTime}
   */
  public record Step(Wait cause, String peer, long endNanos) {}

  public SlowRequest {
    steps = List.copyOf(steps);
  }

  /** The end of the request, as {@link System#nanoTime}. */
  public long endNanos() {
    return steps.isEmpty() ? startNanos : steps.get(steps.size() - 1).endNanos();
  }

  /** The name of the peer for which the request waited longest; empty if there was none. */
  public String slowestPeer() {
    String slowest = "";
    long longest = 0;
    long from = startNanos;
    for (Step step : steps) {
      if (step.cause() == Wait.PEER && step.endNanos() - from > longest) {
        longest = step.endNanos() - from;
        slowest = step.peer();
      }
      from = step.endNanos();
    }
    return slowest;
  }

  /**
   * The time per cause, in nanoseconds. A pause of the whole process explains any wait. A slow disk
   * explains a wait for a mailbox, because the receiver waited for the disk.
   *
   * @param delays periods of this node in which requests had to wait
   */
  public Map<Wait, Long> waits(Delays.Causes delays) {
    Map<Wait, Long> waits = new EnumMap<>(Wait.class);
    long from = startNanos;
    for (Step step : steps) {
      delays.explain(step.cause(), from, step.endNanos(), waits);
      from = step.endNanos();
    }
    waits.values().removeIf(nanos -> nanos <= 0);
    return waits;
  }
}
