package io.gramme.cli.backup;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.gramme.buckets.BucketCatalog.Scope;
import io.gramme.buckets.BucketProperties;
import io.gramme.cli.keys.ObjectPath;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.codec.PercentCode;
import io.gramme.model.Blob;
import io.gramme.model.Excerpt;
import java.util.Map;
import java.util.Optional;

/**
 * The types and buckets of the ring that receives a restore. Each method throws {@link
 * RestoreStoppedException} if its request fails.
 *
 * @param session the node of the ring
 */
record RingProperties(NodeSession session) {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PROPERTIES = "props";
  private static final int NOT_FOUND = 404;

  /** Returns the name of a type or bucket for messages. */
  static String nameOf(Scope scope) {
    return scope.isType()
        ? "bucket type " + scope.type()
        : "bucket " + scope.type() + "/" + new Excerpt(scope.bucket().text());
  }

  /** Returns the effective properties; empty if the type does not exist. */
  Optional<BucketProperties> read(Scope scope) {
    NodeResponse response = get(path(scope).propertiesPath());
    if (response.status() == NOT_FOUND) return Optional.empty();
    JsonNode values = done("read the " + nameOf(scope), response).path(PROPERTIES);
    return Optional.of(
        BucketProperties.DEFAULT_TYPE.with(
            JSON.convertValue(values, new TypeReference<Map<String, Object>>() {})));
  }

  /** Returns whether the ring stores a key in a type that exists, or in one of its buckets. */
  boolean hasKeys(Scope scope) {
    String what = "list the " + nameOf(scope) + " before it changes its properties";
    String path = (scope.isType() ? path(scope).bucketsPath() : path(scope).keysPath()) + "?max=1";
    JsonNode page = done(what, get(path));
    while (page.path(scope.isType() ? "buckets" : "keys").isEmpty()) {
      if (!page.path("complete").asBoolean())
        throw new RestoreStoppedException(
            NodeResponse.Exit.UNREACHABLE,
            cannot(what) + ": some partitions have no verified replica that responds");
      if (!page.hasNonNull("continuation")) return false;
      String continuation = PercentCode.encode(Blob.utf8(page.path("continuation").asText()));
      page = done(what, get(path + "&continuation=" + continuation));
    }
    return true;
  }

  void create(Scope type, Map<String, Object> values) {
    done("create the " + nameOf(type), send("POST", "/types/" + path(type).type(), body(values)));
  }

  void change(Scope scope, Map<String, Object> values) {
    done("change the " + nameOf(scope), send("PUT", path(scope).propertiesPath(), body(values)));
  }

  private static JsonNode body(Map<String, Object> values) {
    return JSON.valueToTree(Map.of(PROPERTIES, values));
  }

  private static ObjectPath path(Scope scope) {
    return new ObjectPath(segment(Blob.utf8(scope.type())), segment(scope.bucket()), "");
  }

  /** Escapes dots too, because proxies resolve {@code .} and {@code ..} as directories. */
  private static String segment(Blob name) {
    return PercentCode.encode(name).replace(".", "%2E");
  }

  private NodeResponse get(String path) {
    return send("GET", path, MissingNode.getInstance());
  }

  private NodeResponse send(String method, String path, JsonNode body) {
    try {
      return session.client().send(session.node(), method, path, body);
    } catch (NodeUnreachableException e) {
      throw new RestoreStoppedException(NodeResponse.Exit.UNREACHABLE, e.getMessage());
    }
  }

  private JsonNode done(String what, NodeResponse response) {
    if (!response.isDone()) throw RestoreStoppedException.of(cannot(what), response);
    return response.tree();
  }

  private String cannot(String what) {
    return "The node at " + session.node() + " cannot " + what;
  }
}
