package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

/**
 * Counters, sets, maps and plain values that change in rounds. The number of rounds determines
 * every value, so an update that is lost or applied twice shows.
 */
final class SampleUpdates {

  /** Enough keys that several nodes are owners. */
  private static final int KEYS = 4;

  /** The number of values that a round changes. */
  static final int VALUES = 4 * KEYS;

  private static final int DONE = 204;

  private final String name;
  private int rounds;

  private SampleUpdates(String name) {
    this.name = name;
  }

  /**
   * Creates a bucket type for each kind of value.
   *
   * @param name the prefix of the types
   * @param replicas the number of replicas; nodes without one forward the updates
   * @param nodes all nodes; the first creates the types
   */
  static SampleUpdates create(String name, int replicas, List<NodeProcess> nodes) {
    SampleUpdates updates = new SampleUpdates(name);
    String properties = "\"n_val\":" + replicas;
    for (String kind : List.of("counter", "set", "map"))
      updates.createType(kind, properties + ",\"datatype\":\"" + kind + "\"", nodes);
    updates.createType("plain", properties + ",\"allow_mult\":true", nodes);
    return updates;
  }

  private void createType(String kind, String properties, List<NodeProcess> nodes) {
    Waiting.that("all members support the type " + type(kind))
        .untilAsserted(() -> {
          NodeResponse created =
              nodes.get(0).client().post(type(kind), "{\"props\":{" + properties + "}}");
          // An earlier request can have created it, although a member confirmed too late.
          assertThat(created)
              .matches(it -> it.status() == DONE || it.body().contains("the bucket type exists"));
        });
    for (NodeProcess node : nodes)
      Waiting.that(node + " has the type " + type(kind))
          .until(() -> node.client().object(type(kind) + "/props").containsKey("props"));
  }

  /** Updates all values once through each of these nodes. */
  void updateAt(List<NodeProcess> nodes) {
    for (NodeProcess node : nodes) {
      rounds++;
      for (int key = 0; key < KEYS; key++) update(node, key);
    }
  }

  private void update(NodeProcess node, int key) {
    post(node, dataType("counter", key), "1");
    String remove = rounds == 1 ? "" : ",\"remove\":\"" + element(rounds - 1) + "\"";
    post(node, dataType("set", key), "{\"add\":\"" + element(rounds) + "\"" + remove + "}");
    post(node, dataType("map", key), "{\"update\":{\"rounds_counter\":1}}");
    StoreClient client = node.client();
    NodeResponse written =
        rounds == 1
            ? client.put(plain(key), element(rounds))
            : client.put(plain(key), element(rounds), client.get(plain(key)).context());
    assertThat(written.isAcknowledged()).as("%s at %s", written, node).isTrue();
  }

  /** Asserts that a client reads the values of the last round. */
  void assertReadBy(StoreClient client) {
    Waiting.that(client.address() + " returns round " + rounds + " of " + name)
        .untilAsserted(() -> {
          for (int key = 0; key < KEYS; key++) assertRead(client, key);
        });
  }

  private void assertRead(StoreClient client, int key) {
    List<String> last = List.of(element(rounds));
    assertThat(client.object(dataType("counter", key))).containsEntry("value", rounds);
    assertThat(client.object(dataType("set", key))).containsEntry("value", last);
    assertThat(client.object(dataType("map", key)))
        .containsEntry("value", Map.of("rounds_counter", rounds));
    assertThat(client.get(plain(key)).values()).isEqualTo(last);
  }

  private static void post(NodeProcess node, String path, String json) {
    NodeResponse response = node.client().post(path, json);
    assertThat(response.status()).as("%s at %s: %s", path, node, response).isEqualTo(DONE);
  }

  private static String element(int round) {
    return "round-" + round;
  }

  private String type(String kind) {
    return "/types/" + name + "-" + kind;
  }

  private String dataType(String kind, int key) {
    return type(kind) + "/buckets/samples/datatypes/key-" + key;
  }

  private ObjectPath plain(int key) {
    return new ObjectPath(name + "-plain", "samples", "key-" + key, "");
  }
}
