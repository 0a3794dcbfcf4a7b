package io.gramme.cli.session;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Sends the reads of a command that runs for a long time. After a 503 or a lost connection, it
 * repeats a read at the next member of the ring. Thread-safe.
 *
 * <p>Before the first response, it repeats only if the node asks for that, so that a wrong address
 * ends the command at once.
 */
public final class FailoverSession {

  /** The longest wait of one request. A node that hangs looks like one that waits for so long. */
  public static final Duration WAIT = Duration.ofSeconds(10);

  /** The timeout of a request at the node, in addition to its wait. */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The shortest time between two requests without news. Earlier versions do not wait. */
  private static final Duration MIN_INTERVAL = Duration.ofMillis(250);

  /** Only its own node accepts an operator without a user, and a member can have other names. */
  private static final Set<Integer> NOT_ADMITTED =
      Set.of(
          HttpStatus.SC_UNAUTHORIZED,
          HttpStatus.SC_MISDIRECTED_REQUEST,
          HttpStatus.SC_UPGRADE_REQUIRED);

  private final NodeSession first;
  private final NodeClient client;
  private final boolean isEndless;
  private List<String> nodes;
  private String current;
  private boolean hasResponse;
  private boolean isFailing;

  /**
   * @param first the session with the node of the command
   * @param isEndless whether to repeat a read without a limit
   */
  public FailoverSession(NodeSession first, boolean isEndless) {
    this.first = first;
    this.client = first.client().within(WAIT.plus(TIMEOUT.multipliedBy(2)));
    this.isEndless = isEndless;
    this.nodes = List.of(first.node());
    this.current = first.node();
  }

  /** Returns the first response that is no temporary failure, or else the last failure as 503. */
  public ObjectResponse read(ObjectRequest request) {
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

  /** Pauses after a response without news to a request from this {@link System#nanoTime}. */
  public void pauseSince(long sentNanos) {
    Duration left = MIN_INTERVAL.minusNanos(System.nanoTime() - sentNanos);
    if (!left.isNegative()) first.console().pause(left);
  }

  private ObjectResponse exchange(String node, ObjectRequest request) {
    try {
      return client.exchange(node, request);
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

  /** Selects the next node, and returns whether the read may be repeated. */
  private synchronized boolean movesOn(String failed, ObjectResponse response) {
    if (!hasResponse && response.header("retry-after").isEmpty()) return false;
    if (!isFailing) first.console().errorLine("Waiting for the ring: " + response.text().strip());
    isFailing = true;
    if (!hasResponse) members(failed).ifPresent(this::continueAt);
    if (failed.equals(current)) current = nodes.get((nodes.indexOf(failed) + 1) % nodes.size());
    return true;
  }

  /** A node that is cut off from the start still names the other members. */
  private void continueAt(List<String> members) {
    nodes = members;
    hasResponse = members.size() > 1;
  }

  private synchronized void onResponse(String node) {
    if (isFailing) first.console().errorLine("Continuing at " + node + ".");
    if (!hasResponse || isFailing) members(node).ifPresent(members -> nodes = members);
    hasResponse = true;
    isFailing = false;
  }

  /** Returns the node of the command, and then the other members. */
  private Optional<List<String>> members(String node) {
    ObjectResponse ring = exchange(node, ObjectRequest.of("GET", "/admin/ring"));
    if (!ring.isDone()) return Optional.empty();
    List<String> all = new ArrayList<>(List.of(first.node()));
    for (JsonNode member : NodeResponse.of(ring).tree().path("nodes")) {
      String address = member.path("http").asText();
      if (address.matches(".+:[0-9]{1,5}") && !all.contains(address)) all.add(address);
    }
    return Optional.of(all);
  }
}
