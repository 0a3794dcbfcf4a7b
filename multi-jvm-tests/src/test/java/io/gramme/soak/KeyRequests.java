package io.gramme.soak;

import io.gramme.soak.history.Change;
import io.gramme.soak.history.Change.Action;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Match;
import java.net.http.HttpRequest;

/** The HTTP requests for one ordinary key at one node. */
record KeyRequests(Nodes nodes, int node, Key key) {

  /** The prefix of values that a map stores as a register of their own, and not in its set. */
  static final String REGISTER = "r";

  HttpRequest.Builder read() {
    return nodes.request(node, path(Buckets.isDataType(key.kind())) + quorum("r"));
  }

  /** The request for a read that must reflect the response with a token. */
  HttpRequest.Builder readAfter(Token token) {
    return read().header("X-Gramme-After", token.text());
  }

  /** The request for the record that the node itself stores. */
  HttpRequest.Builder replica() {
    return nodes.request(
        node,
        "/internal/replica?type=%s&bucket=%s&key=%s"
            .formatted(Buckets.type(key.kind()), Buckets.name(key.replicas()), key.name()));
  }

  /**
   * The request for a write.
   *
   * @param context the context of a read; empty for none
   */
  HttpRequest.Builder write(Change change, String context, int timeoutMillis) {
    boolean isUpdate = change.action() != Action.PUT && change.action() != Action.DELETE;
    HttpRequest.Builder request =
        nodes.request(node, path(isUpdate) + quorum("w") + "&timeout=" + timeoutMillis);
    if (!isUpdate && !context.isEmpty()) request.header(Reading.CONTEXT_HEADER, context);
    return switch (change.action()) {
      case PUT -> put(request, change.value());
      case DELETE -> request.DELETE();
      case ADD -> update(request, add(change.value()));
      case REMOVE ->
          update(request, remove(change.replaced().get(0)) + ",\"context\":" + quoted(context));
      case INCREMENT -> update(request, inMap(Reading.MAP_COUNTER, increment(change.amount())));
    };
  }

  private HttpRequest.Builder put(HttpRequest.Builder request, String value) {
    request.header("X-Riak-Index-" + IndexPages.INDEX, Match.of(key, value).term());
    return Nodes.withJson(request, "PUT", quoted(value));
  }

  private String add(String value) {
    if (isRegister(value)) return "\"update\":{" + register(value) + ":" + quoted(value) + "}";
    return inMap(Reading.MAP_SET, "\"add\":" + quoted(value));
  }

  private String remove(String value) {
    if (isRegister(value)) return "\"remove\":[" + register(value) + "]";
    return inMap(Reading.MAP_SET, "\"remove\":" + quoted(value));
  }

  private static String increment(long amount) {
    return (amount < 0 ? "\"decrement\":" : "\"increment\":") + Math.abs(amount);
  }

  /** An operation on the key itself or, if that is a map, on one of its fields. */
  private String inMap(String field, String operation) {
    if (key.kind() != Key.Kind.MAP) return operation;
    return "\"update\":{" + quoted(field) + ":{" + operation + "}}";
  }

  private boolean isRegister(String value) {
    return key.kind() == Key.Kind.MAP && value.startsWith(REGISTER);
  }

  private String path(boolean isDataType) {
    String resource = isDataType ? "/datatypes/" : "/keys/";
    return Buckets.path(key.kind(), key.replicas()) + resource + key.name();
  }

  /** The query with the quorum of reads ({@code r}) or writes ({@code w}). */
  private String quorum(String name) {
    return switch (key.quorum()) {
      case SLOPPY -> "?p" + name + "=0";
      case STRICT -> "?p" + name + "=" + (key.replicas() / 2 + 1);
      case ONE -> "?" + name + "=1&token=true";
    };
  }

  private static HttpRequest.Builder update(HttpRequest.Builder request, String members) {
    return Nodes.withJson(request, "POST", "{" + members + "}");
  }

  private static String register(String value) {
    return quoted(value + "_register");
  }

  private static String quoted(String text) {
    return '"' + text + '"';
  }
}
