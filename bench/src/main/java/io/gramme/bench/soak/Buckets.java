package io.gramme.bench.soak;

import io.gramme.bench.soak.history.Key;
import java.util.List;
import java.util.Optional;

/**
 * The buckets of a run: for each ordinary kind of key, one with three replicas and one with one;
 * and one consistent bucket.
 */
record Buckets(Nodes nodes) {

  static final int REPLICAS = 3;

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
    int first = members.get(0);
    // First, because its replicas need some seconds to enrol.
    createType(members, Key.Kind.CONSISTENT, "\"gramme_consistent\":true");
    for (Key.Kind kind : Key.Kind.ORDINARY) {
      if (isDataType(kind)) createType(members, kind, "\"datatype\":\"" + type(kind) + "\"");
      String props = path(kind, 1) + "/props";
      var change = Nodes.withJson(nodes.request(first, props), "PUT", "{\"props\":{\"n_val\":1}}");
      Deadline.await("n_val was not set", () -> nodes.send(change).obstacle());
      for (int member : members)
        Deadline.await("n_val did not spread", () -> otherReplicas(member, props));
    }
  }

  private void createType(List<Integer> members, Key.Kind kind, String property)
      throws InterruptedException {
    int first = members.get(0);
    String path = "/types/" + type(kind);
    Deadline.await(
        "a type was not created",
        () ->
            nodes.get(first, path).isSuccess()
                ? Optional.empty()
                : nodes.post(first, path, "{\"props\":{" + property + "}}").obstacle());
    for (int member : members)
      Deadline.await("a type did not spread", () -> nodes.get(member, path).obstacle());
  }

  private Optional<String> otherReplicas(int node, String props) throws InterruptedException {
    Response response = nodes.get(node, props);
    boolean isSet = response.json().at("/props/n_val").asInt() == 1;
    return isSet ? Optional.empty() : Optional.of(Nodes.id(node) + " returns " + response);
  }
}
