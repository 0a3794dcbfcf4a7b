package io.gramme.bench.soak;

import io.gramme.bench.soak.history.Key;
import java.util.List;
import java.util.Optional;

/** The buckets of a run: for each kind of key, one with three replicas and one with one. */
record Buckets(Nodes nodes) {

  static final int REPLICAS = 3;

  static String type(Key.Kind kind) {
    return switch (kind) {
      case LAST_WRITE_WINS -> "default";
      case SIBLINGS -> "siblings";
      case COUNTER -> "counter";
      case SET -> "set";
      case MAP -> "map";
    };
  }

  static boolean isDataType(Key.Kind kind) {
    return kind != Key.Kind.LAST_WRITE_WINS && kind != Key.Kind.SIBLINGS;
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
    for (Key.Kind kind : Key.Kind.values()) {
      if (isDataType(kind)) Deadline.await("a type was not created", () -> createType(first, kind));
      String props = path(kind, 1) + "/props";
      var change = Nodes.withJson(nodes.request(first, props), "PUT", "{\"props\":{\"n_val\":1}}");
      Deadline.await("n_val was not set", () -> nodes.send(change).obstacle());
      for (int member : members)
        Deadline.await("n_val did not spread", () -> otherReplicas(member, props));
    }
  }

  private Optional<String> createType(int node, Key.Kind kind) throws InterruptedException {
    String path = "/types/" + type(kind);
    if (nodes.get(node, path).isSuccess()) return Optional.empty();
    return nodes.post(node, path, "{\"props\":{\"datatype\":\"" + type(kind) + "\"}}").obstacle();
  }

  private Optional<String> otherReplicas(int node, String props) throws InterruptedException {
    Response response = nodes.get(node, props);
    boolean isSet = response.json().at("/props/n_val").asInt() == 1;
    return isSet ? Optional.empty() : Optional.of(Nodes.id(node) + " returns " + response);
  }
}
