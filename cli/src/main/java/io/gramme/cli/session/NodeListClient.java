package io.gramme.cli.session;

import io.gramme.cli.terminal.Console;
import io.gramme.documents.ErrorReason;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Sends each request for a {@link NodeList} to one of its nodes, and if that fails, to the next,
 * unless the request could then take effect twice. Each node receives a request at most once.
 * Requests for a single address pass unchanged. Thread-safe.
 *
 * @param command the name of the command
 * @param mayMove whether the command may use any node. If not, its first request for the list is a
 *     usage error, so that a command without requests works with any {@code GRAMME_NODE}
 * @param current the index of the node that receives the next request
 */
record NodeListClient(
    NodeClient client,
    NodeList nodes,
    String command,
    boolean mayMove,
    Console console,
    AtomicInteger current)
    implements NodeClient {

  private static final Set<ErrorReason> REJECTIONS =
      Set.of(ErrorReason.OVERLOADED, ErrorReason.DISK_ERROR, ErrorReason.NOT_READY);

  @Override
  public NodeClient with(ConnectionOptions options) {
    return new NodeListClient(client.with(options), nodes, command, mayMove, console, current);
  }

  @Override
  public NodeClient within(Duration timeout) {
    return new NodeListClient(client.within(timeout), nodes, command, mayMove, console, current);
  }

  @Override
  public ObjectResponse exchange(String node, ObjectRequest request)
      throws NodeUnreachableException {
    if (!node.equals(nodes.url().address())) return client.exchange(node, request);
    if (!mayMove)
      throw new IllegalArgumentException(
          "%s needs one particular node, not %s. Name it with %s HOST:PORT."
              .formatted(command, node, nodes.option()));
    return exchangeInTurn(request);
  }

  /** Returns the last response; the failure of a connection says less about the ring. */
  private ObjectResponse exchangeInTurn(ObjectRequest request) throws NodeUnreachableException {
    int count = nodes.addresses().size();
    int first = current.get();
    Optional<ObjectResponse> rejection = Optional.empty();
    for (int turn = 0; ; turn++) {
      int index = (first + turn) % count;
      int next = (index + 1) % count;
      boolean isLast = turn == count - 1;
      String failure;
      try {
        ObjectResponse response = client.exchange(nodes.addresses().get(index), request);
        if (!isUnavailable(response)) return response;
        current.compareAndSet(index, next);
        if (isLast || !(isRejection(response) || request.isRepeatable())) return response;
        rejection = Optional.of(response);
        failure =
            "The node at %s responds with %d"
                .formatted(nodes.addresses().get(index), response.status());
      } catch (NodeUnreachableException e) {
        current.compareAndSet(index, next);
        if (e.isSent() && !request.isRepeatable()) throw e;
        if (isLast) return rejection.orElseThrow(() -> e);
        failure = e.getMessage();
      }
      console.errorLine(failure + ". Continuing at " + nodes.addresses().get(next) + ".");
    }
  }

  /** A proxy reports a failed node with 502 or 504. */
  private static boolean isUnavailable(ObjectResponse response) {
    return response.status() >= HttpStatus.SC_BAD_GATEWAY
        && response.status() <= HttpStatus.SC_GATEWAY_TIMEOUT;
  }

  /** Whether the node states that it has not performed the request. */
  private static boolean isRejection(ObjectResponse response) {
    return response.isConsistent()
        ? response.header("retry-after").isPresent()
        : REJECTIONS.contains(response.reason());
  }
}
