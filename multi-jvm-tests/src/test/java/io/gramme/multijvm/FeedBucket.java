package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A bucket with a change feed. The <i>content</i> of a key is the set of its values or elements.
 *
 * @param type the bucket type
 * @param name the bucket
 */
record FeedBucket(String type, String name) {

  /** The bucket type whose keys are sets. */
  static final String SETS = "sets";

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String TIMEOUT = "timeout=3000";

  /** The time for which a paused node delays a client. */
  private static final Duration NO_RESPONSE = Duration.ofSeconds(6);

  /** A bucket that keeps only the last write. */
  static FeedBucket plain(String name) {
    return new FeedBucket("default", name);
  }

  ObjectPath key(String key) {
    return new ObjectPath(type, name, key, TIMEOUT);
  }

  /** Turns the feed on or off, and waits until each node serves or refuses it. */
  void setFeed(List<StoreClient> nodes, boolean isOn) {
    setProperties(nodes.get(0), "{\"gramme_changes\":" + isOn + "}");
    for (StoreClient node : nodes)
      Waiting.that(node.address() + " has the property of " + this)
          .untilAsserted(() -> assertThat(now(node).status()).isEqualTo(isOn ? 200 : 409));
  }

  /** Changes properties as soon as the ring allows that. */
  void setProperties(StoreClient node, String json) {
    Waiting.that(this + " has the properties " + json)
        .untilAsserted(() -> {
          NodeResponse response =
              node.send(
                  node.request(path("props"))
                      .header("Content-Type", "application/json")
                      .PUT(BodyPublishers.ofString("{\"props\":" + json + "}")));
          assertThat(response.status()).as("%s", response).isEqualTo(204);
        });
  }

  /** Requests a cursor for "now". */
  NodeResponse now(StoreClient node) {
    return get(node, path("changes?" + TIMEOUT));
  }

  /** Requests the page after a cursor. */
  NodeResponse page(StoreClient node, String cursor, Duration wait) {
    String encoded = URLEncoder.encode(cursor, StandardCharsets.UTF_8);
    return get(
        node, path("changes?cursor=" + encoded + "&wait=" + wait.toMillis() + "&" + TIMEOUT));
  }

  /** Requests all keys. */
  NodeResponse list(StoreClient node) {
    return get(node, path("keys?keys=true&" + TIMEOUT));
  }

  /** Stores a value without a context, or adds an element. */
  NodeResponse add(StoreClient node, String key, String text) {
    boolean isSet = type.equals(SETS);
    return node.send(
        request(node, isSet ? path("datatypes/" + key + "?" + TIMEOUT) : key(key).path())
            .header("Content-Type", isSet ? "application/json" : "text/plain")
            .POST(
                BodyPublishers.ofString(
                    isSet ? JSON.createObjectNode().put("add", text).toString() : text)));
  }

  NodeResponse delete(StoreClient node, String key) {
    return node.send(request(node, key(key).path()).DELETE());
  }

  /**
   * Reads the content of those keys that have one, from a majority of their primaries.
   *
   * @throws IllegalStateException if a read fails
   */
  Map<String, Set<String>> read(StoreClient node, Collection<String> keys) {
    Map<String, Set<String>> all = new TreeMap<>();
    for (String key : keys) {
      NodeResponse read = node.get(key(key).with("pr", "quorum"));
      if (read.status() == 503) throw new IllegalStateException(key + ": " + read);
      assertThat(read.status()).as("%s", read).isIn(200, 300, 404);
      if (read.values().isEmpty()) continue;
      all.put(key, type.equals(SETS) ? contentOf(parse(read)) : Set.copyOf(read.values()));
    }
    return all;
  }

  /** The content in a change, or in the document of a set. */
  static Set<String> contentOf(JsonNode change) {
    return (change.has("type")
            ? change.get("value").valueStream()
            : change
                .get("siblings")
                .valueStream()
                .filter(sibling -> !sibling.get("deleted").booleanValue())
                .map(sibling -> sibling.get("value")))
        .map(JsonNode::textValue)
        .collect(Collectors.toSet());
  }

  static JsonNode parse(NodeResponse response) {
    try {
      return JSON.readTree(response.body());
    } catch (JsonProcessingException e) {
      throw new AssertionError("no JSON: " + response, e);
    }
  }

  private String path(String rest) {
    return "/types/" + type + "/buckets/" + name + "/" + rest;
  }

  private static NodeResponse get(StoreClient node, String path) {
    return node.send(request(node, path));
  }

  private static HttpRequest.Builder request(StoreClient node, String path) {
    return node.request(path).timeout(NO_RESPONSE);
  }
}
