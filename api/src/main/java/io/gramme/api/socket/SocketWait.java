package io.gramme.api.socket;

import io.gramme.platform.stats.Delays;
import io.gramme.platform.stats.SlowRequest;
import io.gramme.platform.stats.SlowRequest.Step;
import io.gramme.platform.stats.SlowRequests;
import io.gramme.platform.stats.Wait;
import java.util.List;

/**
 * Sums the time in which the current request of a connection waits for one direction of its socket.
 * Only the thread of the connection's stream uses it. All times are as {@link System#nanoTime}.
 */
public final class SocketWait {

  private final String operation;
  private boolean isWaiting;
  private long sinceNanos;
  private long waitedNanos;

  /**
   * @param operation the name of the direction in the list of slow requests
   */
  public SocketWait(String operation) {
    this.operation = operation;
  }

  public boolean isWaiting() {
    return isWaiting;
  }

  /** Whether the request has waited. Most requests do not, and need not read the clock. */
  public boolean hasWaited() {
    return isWaiting || waitedNanos > 0;
  }

  /** The socket has no bytes, or no room. A wait that has begun continues. */
  public void begin(long nowNanos) {
    if (!isWaiting) sinceNanos = nowNanos;
    isWaiting = true;
  }

  /** The socket is ready again. */
  public void end(long nowNanos) {
    if (isWaiting) waitedNanos += nowNanos - sinceNanos;
    isWaiting = false;
  }

  /**
   * Records the wait if the request was slow, and starts again at zero. A request that still waits
   * has failed.
   *
   * @param startNanos arrival of the first byte of the request
   */
  public void endRequest(SlowRequests slow, long startNanos, long nowNanos) {
    boolean isRefused = isWaiting;
    end(nowNanos);
    if (slow.isSlow(nowNanos - startNanos) && waitedNanos >= Delays.MIN.toNanos()) {
      List<Step> steps = List.of(new Step(Wait.SOCKET, "", nowNanos));
      slow.add(new SlowRequest(operation, "", isRefused, nowNanos - waitedNanos, steps));
    }
    waitedNanos = 0;
  }
}
