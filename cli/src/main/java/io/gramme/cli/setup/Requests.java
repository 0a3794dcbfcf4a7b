package io.gramme.cli.setup;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.documents.ErrorReason;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The requests for a set-up. A node that may have missed changes counts as one that does not
 * respond. Each method throws {@link StoppedException} if its request fails.
 */
record Requests(NodeSession session) {

  /**
   * @param what completes the sentence "The node cannot"
   */
  JsonNode read(String what, String path) {
    return send(what, ObjectRequest.of("GET", path));
  }

  /** Sends a document, and prints the warnings of the node. */
  void change(String what, String method, String path, JsonNode body) {
    send(
        what,
        ObjectRequest.of(method, path)
            .with("Content-Type", "application/json")
            .with(body.toString().getBytes(StandardCharsets.UTF_8)));
  }

  private JsonNode send(String what, ObjectRequest request) {
    ObjectResponse sent;
    try {
      sent = session.exchange(request);
    } catch (NodeUnreachableException e) {
      throw new StoppedException(Exit.UNREACHABLE, e.getMessage());
    }
    NodeResponse response = NodeResponse.of(sent);
    String cannot = "The node at " + session.node() + " cannot " + what;
    if (!response.isDone())
      throw new StoppedException(
          exitOf(request, response), cannot + ": " + String.join("; ", response.reasons()));
    List<String> warnings = new ArrayList<>(sent.warnings());
    response.tree().optional("warning").ifPresent(it -> warnings.add(it.asText()));
    if (warnings.contains(CatalogKeeper.CUT_OFF))
      throw new StoppedException(
          Exit.UNREACHABLE, cannot + " for the ring: " + CatalogKeeper.CUT_OFF + ".");
    warnings.forEach(it -> session.console().errorLine("Warning: " + it + "."));
    return response.tree();
  }

  /** A change that a node finds invalid can follow others, so it is no usage error. */
  private static Exit exitOf(ObjectRequest request, NodeResponse response) {
    if (isTemporary(request, response)) return Exit.UNREACHABLE;
    return request.method().equals("GET") ? response.exit() : Exit.REFUSED;
  }

  /**
   * A proxy reports a failed node with 502 or 504. A new ring does not know the versions of its
   * members for a moment. The creation of a type conflicts while partitions move, or with another
   * creation, which the next comparison finds.
   */
  private static boolean isTemporary(ObjectRequest request, NodeResponse response) {
    if (response.status() == HttpStatus.SC_CONFLICT)
      return response.reason() == ErrorReason.NEEDS_UPGRADE
          || request.method().equals("POST") && request.path().startsWith("/types/");
    return response.status() >= HttpStatus.SC_BAD_GATEWAY
        && response.status() <= HttpStatus.SC_GATEWAY_TIMEOUT;
  }
}
