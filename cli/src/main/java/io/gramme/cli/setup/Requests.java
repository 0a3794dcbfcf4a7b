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
          isTemporary(response) ? Exit.UNREACHABLE : Exit.REFUSED,
          cannot + ": " + String.join("; ", response.reasons()));
    List<String> warnings = new ArrayList<>(sent.warnings());
    response.tree().optional("warning").ifPresent(it -> warnings.add(it.asText()));
    if (warnings.contains(CatalogKeeper.CUT_OFF))
      throw new StoppedException(
          Exit.UNREACHABLE, cannot + " for the ring: " + CatalogKeeper.CUT_OFF + ".");
    warnings.forEach(it -> session.console().errorLine("Warning: " + it + "."));
    return response.tree();
  }

  /** A proxy reports a failed node with 502 or 504. */
  private static boolean isTemporary(NodeResponse response) {
    return response.status() >= HttpStatus.SC_BAD_GATEWAY
        && response.status() <= HttpStatus.SC_GATEWAY_TIMEOUT;
  }
}
