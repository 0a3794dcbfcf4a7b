package io.gramme.cli.session;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Sends requests that are safe to repeat, for a command that runs for a long time. After a 503 or a
 * lost connection, it retries at the next member of the ring. Thread-safe.
 *
 * <p>Before the first response, it repeats only if the node asks for that, so that a wrong address
 * ends the command at once.
 */
public final class FailoverSession {

  /** The longest wait of one request. A node that hangs looks like one that waits for so long. */
  public static final Duration WAIT = Duration.ofSeconds(10);

  /** The timeout of a request at the node, in addition to its wait. */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The shortest time between two requests without news. A node can respond without a wait. */
  private static final Duration MIN_INTERVAL = Duration.ofMillis(250);

  /** Only its own node accepts an operator without a user, and a member can have other names. */
  private static final Set<Integer> NOT_ADMITTED =
      Set.of(
          HttpStatus.SC_UNAUTHORIZED,
          HttpStatus.SC_MISDIRECTED_REQUEST,
          HttpStatus.SC_UPGRADE_REQUIRED);

  /** A member with a wiped disk rejects the requests for its former directory. */
  private static final Duration MAX_AGE_OF_MEMBERS = Duration.ofMinutes(1);

  private final NodeSession first;

  private final boolean isEndless;
  private volatile RingBoundary ring;
  private long membersReadNanos;
  private String current;
  private boolean hasResponse;
  private boolean isFailing;

  /**
   * @param first the session with the node of the command
   * @param isEndless whether to retry a request without a limit
   */
  public FailoverSession(NodeSession first, boolean isEndless) {
    this.first = first;
    NodeClient client = first.client().within(WAIT.plus(TIMEOUT.multipliedBy(2)));
    this.isEndless = isEndless;
    this.ring = RingBoundary.of(client, List.of(first.node()));
    this.current = first.node();
  }

  /** Returns the first response that is no temporary failure, or else the last failure as 503. */
  public ObjectResponse send(ObjectRequest request) {
    for (int attempt = 1; ; attempt++) {
      String node = current();
      ObjectResponse response = exchange(node, request);
      if (!isTemporary(node, response)) {
        onResponse(node);
        return response;
      }
      boolean isLast =
          !isEndless && attempt == Retries.LONG.attempts()
              || Thread.currentThread().isInterrupted();
      if (isLast || !movesOn(node, response)) return response;
      first.console().pause(Retries.LONG.pauseAfter(attempt));
    }
  }

  /** Sends a request without a retry. A lost connection returns 503. */
  public ObjectResponse sendOnce(ObjectRequest request) {
    String node = current();
    ObjectResponse response = exchange(node, request);
    if (response.isDone()) onResponse(node);
    return response;
  }

  /** Pauses after a response without news to a request from this {@link System#nanoTime}. */
  public void pauseSince(long sentNanos) {
    Duration left = MIN_INTERVAL.minusNanos(System.nanoTime() - sentNanos);
    if (!left.isNegative()) first.console().pause(left);
  }

  private ObjectResponse exchange(String node, ObjectRequest request) {
    try {
      return ring.exchange(node, ring.forRing(request));
    } catch (NodeUnreachableException e) {
      byte[] reason = e.getMessage().getBytes(StandardCharsets.UTF_8);
      return new ObjectResponse(HttpStatus.SC_SERVICE_UNAVAILABLE, Map.of(), reason);
    }
  }

  /** A proxy reports a failed node with 502 or 504. */
  private boolean isTemporary(String node, ObjectResponse response) {
    int status = response.status();
    return status >= HttpStatus.SC_BAD_GATEWAY && status <= HttpStatus.SC_GATEWAY_TIMEOUT
        || !node.equals(first.node()) && NOT_ADMITTED.contains(status);
  }

  private synchronized String current() {
    return current;
  }

  /** Selects the next node, and returns whether the request may be repeated. */
  private synchronized boolean movesOn(String failed, ObjectResponse response) {
    if (!hasResponse && response.header("retry-after").isEmpty()) return false;
    if (!isFailing) first.console().errorLine("Waiting for the ring: " + response.text().strip());
    isFailing = true;
    // A node that is cut off from the start still names the other members.
    if (!hasResponse) readMembers(failed);
    if (failed.equals(current)) current = ring.after(failed);
    hasResponse |= !current.equals(failed);
    return true;
  }

  private synchronized void onResponse(String node) {
    if (isFailing) first.console().errorLine("Continuing at " + node + ".");
    boolean isOld = System.nanoTime() - membersReadNanos > MAX_AGE_OF_MEMBERS.toNanos();
    if (!hasResponse || isFailing || isOld) readMembers(node);
    hasResponse = true;
    isFailing = false;
  }

  private void readMembers(String node) {
    membersReadNanos = System.nanoTime();
    ObjectResponse response = exchange(node, ObjectRequest.of("GET", "/admin/ring"));
    JsonNode members = NodeResponse.of(response).tree().path("nodes");
    if (response.isDone() && !members.isEmpty()) ring = ring.around(members);
  }
}
