package io.gramme.soak;

import io.gramme.soak.history.Feed;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.KeyRange;
import java.util.List;
import java.util.Optional;

/**
 * The buckets of a run: for each ordinary kind of key, one with three replicas and one with one;
 * one consistent bucket; and the type of the Redis port.
 */
record Buckets(Nodes nodes) {

  static final int REPLICAS = 3;

  /** The other buckets have no feed, so that a run covers both ways to store a record. */
  static final List<Feed> FEEDS =
      List.of(
          new Feed(Key.Kind.LAST_WRITE_WINS, REPLICAS),
          new Feed(Key.Kind.SIBLINGS, REPLICAS),
          new Feed(Key.Kind.SIBLINGS, 1),
          new Feed(Key.Kind.COUNTER, REPLICAS),
          new Feed(Key.Kind.SET, REPLICAS),
          new Feed(Key.Kind.MAP, REPLICAS),
          new Feed(Key.Kind.CONSISTENT, REPLICAS));

  static String type(Key.Kind kind) {
    return switch (kind) {
      case LAST_WRITE_WINS -> "default";
      case SIBLINGS -> "siblings";
      case COUNTER -> "counter";
      case SET -> "set";
      case MAP -> "map";
      case CONSISTENT -> "consistent";
    };
  }

  static boolean isDataType(Key.Kind kind) {
    return kind == Key.Kind.COUNTER || kind == Key.Kind.SET || kind == Key.Kind.MAP;
  }

  static String name(int replicas) {
    return "soak-" + replicas;
  }

  static String path(Key.Kind kind, int replicas) {
    return "/types/" + type(kind) + "/buckets/" + name(replicas);
  }

  /** Creates the types and properties, and waits until all members have them. */
  void create(List<Integer> members) throws InterruptedException {
    for (String type : List.of(type(Key.Kind.CONSISTENT), "redis"))
      createType(members, type, "\"gramme_consistent\":true");
    for (Key.Kind kind : Key.Kind.ORDINARY) {
      if (isDataType(kind)) createType(members, type(kind), "\"datatype\":\"" + type(kind) + "\"");
      set(members, path(kind, 1), "n_val", "1");
    }
    for (int replicas : List.of(1, REPLICAS))
      new Declarations(nodes, members.get(0), new KeyRange(Key.Kind.SIBLINGS, replicas, ""))
          .declare(0);
    for (Feed feed : FEEDS)
      set(members, path(feed.kind(), feed.replicas()), "gramme_changes", "true");
  }

  private void set(List<Integer> members, String bucket, String property, String value)
      throws InterruptedException {
    String props = bucket + "/props";
    String json = "{\"props\":{\"" + property + "\":" + value + "}}";
    var change = Nodes.withJson(nodes.request(members.get(0), props), "PUT", json);
    Deadline.await(property + " was not set", () -> nodes.send(change).obstacle());
    for (int member : members)
      Deadline.await(
          property + " did not spread", () -> otherValue(member, props, property, value));
  }

  private void createType(List<Integer> members, String type, String property)
      throws InterruptedException {
    int first = members.get(0);
    String path = "/types/" + type;
    Deadline.await(
        "a type was not created",
        () ->
            nodes.get(first, path).isSuccess()
                ? Optional.empty()
                : nodes.post(first, path, "{\"props\":{" + property + "}}").obstacle());
    for (int member : members)
      Deadline.await("a type did not spread", () -> nodes.get(member, path).obstacle());
  }

  private Optional<String> otherValue(int node, String props, String property, String value)
      throws InterruptedException {
    Response response = nodes.get(node, props);
    boolean isSet = response.json().path("props").path(property).asText().equals(value);
    return isSet ? Optional.empty() : Optional.of(Nodes.id(node) + " returns " + response);
  }
}
