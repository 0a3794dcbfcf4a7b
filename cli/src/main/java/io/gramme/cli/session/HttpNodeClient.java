package io.gramme.cli.session;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.documents.Documents;
import io.gramme.documents.NodeSelf;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.ParseException;

/**
 * Sends each request over a connection of its own, except those that {@link IdleConnections} suit.
 * Thread-safe.
 *
 * @param connections the connection for each node
 * @param timeout the timeout of one request
 * @param operatorAddresses the operator address of each node, by its client address
 */
public record HttpNodeClient(
    Connections connections, Duration timeout, Map<String, String> operatorAddresses)
    implements NodeClient {

  private static final List<String> OPERATOR_PATHS =
      List.of("/admin/", "/internal/", "/metrics", "/stats");

  public static HttpNodeClient withTimeout(Duration timeout) {
    return withTimeout(timeout, Optional.empty());
  }

  /**
   * Creates a client.
   *
   * @param timeout the timeout of one request
   * @param local the node of this host
   */
  public static HttpNodeClient withTimeout(Duration timeout, Optional<LocalNode> local) {
    Connections connections = new Connections(local, ConnectionOptions.NONE);
    return new HttpNodeClient(connections, timeout, new ConcurrentHashMap<>());
  }

  @Override
  public NodeClient with(ConnectionOptions options) {
    return new HttpNodeClient(connections.with(options), timeout, new ConcurrentHashMap<>());
  }

  @Override
  public NodeClient within(Duration other) {
    return new HttpNodeClient(connections, other, operatorAddresses);
  }

  /** A node with an operator port returns 404 for operator paths at its client port. */
  @Override
  public ObjectResponse exchange(String node, ObjectRequest request)
      throws NodeUnreachableException {
    if (OPERATOR_PATHS.stream().noneMatch(request.path()::startsWith))
      return send(node, node, request);
    String known = operatorAddresses.getOrDefault(node, node);
    try {
      ObjectResponse response = send(node, known, request);
      if (response.status() != HttpStatus.SC_NOT_FOUND || !known.equals(node)) return response;
      String address = operatorAddress(node);
      return address.equals(node) ? response : send(node, address, request);
    } catch (NodeUnreachableException e) {
      // The node can have another port after a restart.
      operatorAddresses.remove(node);
      throw e;
    }
  }

  /** Asks a node for the address at which it serves {@code /admin} and {@code /internal}. */
  private String operatorAddress(String node) throws NodeUnreachableException {
    JsonNode self = selfAt(node, node);
    String address =
        Documents.tryRead(self, NodeSelf.class)
            .flatMap(it -> it.operatorAddress(node))
            .orElse(node);
    // A tunnel or a port mapping for the client port says nothing about this port.
    if (!address.equals(node) && !areOfOneRing(self, selfAt(node, address)))
      throw new NodeUnreachableException(
          "The node at %s has a port for operators, but %s leads to another node. Name an address of that port with --node"
              .formatted(node, address));
    operatorAddresses.put(node, address);
    return address;
  }

  private JsonNode selfAt(String node, String address) throws NodeUnreachableException {
    return NodeResponse.of(send(node, address, ObjectRequest.of("GET", "/internal/self"))).tree();
  }

  /**
   * Sends a request.
   *
   * @param node the client address of the node
   * @param address the client address, or that for operators
   */
  private ObjectResponse send(String node, String address, ObjectRequest request)
      throws NodeUnreachableException {
    Connections.Security security = connections.to(node);
    boolean isOfSeries = IdleConnections.suit(request);
    boolean isSent = false;
    try {
      Optional<NodeConnection> idle =
          isOfSeries ? connections.idle().take(address) : Optional.empty();
      NodeConnection connection =
          idle.isPresent()
              ? idle.get()
              : new NodeConnection(address, security.encryption(), timeout);
      isSent = true;
      ObjectResponse response =
          connection.exchange(request, security.credentials(), timeout, isOfSeries);
      if (connection.isOpen()) connections.idle().add(address, connection);
      return response;
    } catch (IOException e) {
      throw new NodeUnreachableException(
          "The node at " + address + " does not answer" + reason(e), isSent);
    }
  }

  private static String reason(IOException failure) {
    if (failure.getCause() instanceof ParseException)
      return " in HTTP. This may be its Protocol Buffers port (8087 by default). Name its HTTP port (8098 by default)";
    String text = failure.getMessage() == null ? "" : ": " + failure.getMessage();
    if (text.contains("certification path"))
      return ": no trusted CA has signed its certificate. Name the CA of the ring with --ca FILE";
    if (text.contains("unrecognized SSL message"))
      return " over https. If it has no certificate, use --node http://HOST:PORT";
    return text;
  }

  /** Whether two responses of {@code /internal/self} come from one node, or from connected ones. */
  private static boolean areOfOneRing(JsonNode one, JsonNode other) {
    return Stream.of("directory", "cluster_id")
        .anyMatch(id -> !one.path(id).asText().isEmpty() && one.path(id).equals(other.path(id)));
  }
}
