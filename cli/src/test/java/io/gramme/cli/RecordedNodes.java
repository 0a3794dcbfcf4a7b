package io.gramme.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/** Nodes with prepared responses. They record all requests. */
public final class RecordedNodes implements NodeClient {

  private final List<String> requests = new ArrayList<>();
  private final Map<String, Queue<ObjectResponse>> later = new HashMap<>();
  private final Map<String, ObjectResponse> objects = new HashMap<>();
  private final Set<String> strangers = new HashSet<>();
  private ConnectionOptions options = ConnectionOptions.NONE;
  private Optional<ObjectResponse> defaultResponse = Optional.empty();

  /** Sets the JSON response to {@code "METHOD host:port/path"}. */
  public RecordedNodes respond(String request, int status, String body) {
    objects.put(request, CommandRunner.response(status, body));
    return this;
  }

  /** Adds a JSON response for the next repeat of a request. The last one stays. */
  public void respondLater(String request, String body) {
    later
        .computeIfAbsent(request, any -> new ArrayDeque<>())
        .add(CommandRunner.response(200, body));
  }

  /** Sets the members of the ring: n1 at {@code h1:8098} and n2 at {@code h2:1}. */
  void setTwoMembers() {
    respond(
        "GET h1:8098/admin/members",
        200,
        "[{\"id\":\"n1\",\"http\":\"h1:8098\"},{\"id\":\"n2\",\"http\":\"h2:1\"}]");
  }

  /** Lets an address lead to a node of another ring. */
  public void moveToOtherRing(String address) {
    strangers.add(address);
  }

  /** Returns the requests as {@code METHOD host:port/path body}. */
  public List<String> requests() {
    return requests;
  }

  /** Returns the options of the last command. */
  public ConnectionOptions options() {
    return options;
  }

  @Override
  public NodeClient with(ConnectionOptions selected) {
    options = selected;
    return this;
  }

  @Override
  public NodeResponse send(String node, String method, String path, JsonNode body)
      throws NodeUnreachableException {
    String request = method + " " + node + path;
    requests.add((request + " " + body).strip());
    return NodeResponse.of(responseTo(node, request));
  }

  @Override
  public ObjectResponse exchange(String node, ObjectRequest request)
      throws NodeUnreachableException {
    if (request.path().equals("/ping"))
      return strangers.contains(node) ? CommandRunner.response(421, "") : CommandRunner.CONFIRMED;
    StringBuilder line = new StringBuilder(request.method() + " " + node + request.path());
    request
        .headers()
        .forEach((name, text) -> line.append(" ").append(name).append(": ").append(text));
    String body = new String(request.body(), StandardCharsets.UTF_8);
    requests.add((line + " " + body).strip());
    return responseTo(node, request.method() + " " + node + request.path());
  }

  private ObjectResponse responseTo(String node, String request) throws NodeUnreachableException {
    ObjectResponse response = objects.get(request);
    if (later.containsKey(request) && !later.get(request).isEmpty())
      objects.put(request, later.get(request).remove());
    if (response == null && defaultResponse.isPresent()) return defaultResponse.get();
    if (response == null)
      throw new NodeUnreachableException("The node at " + node + " does not answer");
    return response;
  }

  /** Sets the response to a request for a key. */
  public RecordedNodes respond(String request, ObjectResponse response) {
    objects.put(request, response);
    return this;
  }

  /** Sets the response to all other requests. */
  public RecordedNodes rejectAll(int status, String reason) {
    defaultResponse = Optional.of(CommandRunner.response(status, reason));
    return this;
  }
}
