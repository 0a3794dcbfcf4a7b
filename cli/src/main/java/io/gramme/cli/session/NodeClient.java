package io.gramme.cli.session;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** A client for the HTTP interface of all nodes. It runs one request at a time. */
public interface NodeClient {

  /** Returns a client for the connections that a command selects. */
  NodeClient with(ConnectionOptions options);

  /** Returns a client that waits at most this long for each response. */
  default NodeClient within(Duration timeout) {
    return this;
  }

  /**
   * Sends a request with JSON to one node.
   *
   * @param node its address, {@code host:port}
   * @param method the HTTP method
   * @param path the path with its query
   * @param body the JSON body; a missing node for none
   * @throws NodeUnreachableException if the node does not answer
   */
  default NodeResponse send(String node, String method, String path, JsonNode body)
      throws NodeUnreachableException {
    ObjectRequest request = ObjectRequest.of(method, path).with("Content-Type", "application/json");
    ObjectResponse response =
        exchange(
            node,
            body.isMissingNode()
                ? request
                : request.with(body.toString().getBytes(StandardCharsets.UTF_8)));
    return NodeResponse.of(response);
  }

  /**
   * Sends a request with bytes to one node.
   *
   * @param node its address, {@code host:port}
   * @throws NodeUnreachableException if the node does not answer
   */
  ObjectResponse exchange(String node, ObjectRequest request) throws NodeUnreachableException;
}
