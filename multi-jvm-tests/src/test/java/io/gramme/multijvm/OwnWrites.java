package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Network.Delivery;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes with {@code w=1} at a node that is cut off, and reads them with their tokens and {@code
 * r=1}. Each key has the value "old" before, and the node is one of its primaries or a fallback.
 */
final class OwnWrites {

  private static final int WRITER = 1;
  private static final int KEYS_PER_BUCKET = 3;

  private enum Change {
    REPLACE,
    DELETE,
    EXPIRE
  }

  private record Planned(ObjectPath path, String context, Change change) {}

  private record Written(ObjectPath path, Change change, String token) {}

  private final Jvms jvms;
  private final List<Planned> planned;
  private final List<Written> written = new ArrayList<>();

  private OwnWrites(Jvms jvms, List<Planned> planned) {
    this.jvms = jvms;
    this.planned = planned;
  }

  static OwnWrites prepare(Jvms jvms) {
    StoreClient writer = jvms.node(WRITER).client();
    assertThat(writer.putProperties("single", "{\"n_val\":1}").status()).isEqualTo(204);
    for (StoreClient node : jvms.clients())
      Waiting.that("all nodes know the bucket")
          .until(() -> node.properties("single").get("n_val").equals(1));
    List<Planned> planned = new ArrayList<>();
    for (int i = 0; i < KEYS_PER_BUCKET; i++)
      for (ObjectPath path : paths("own-" + i)) {
        ObjectPath onAll = path.with("w", "all").with("returnbody", true);
        NodeResponse old = StoreClient.retrying(() -> writer.put(onAll, "old"));
        assertThat(old.isAcknowledged()).as("%s", old).isTrue();
        planned.add(new Planned(path, old.context(), Change.values()[i]));
      }
    return new OwnWrites(jvms, planned);
  }

  private static List<ObjectPath> paths(String key) {
    return Stream.of(
            ObjectPath.plain("pages", key),
            ObjectPath.siblings("carts", key),
            ObjectPath.plain("single", key))
        .toList();
  }

  /** The other side cannot know the writes. Without a token, it returns the old value. */
  void assertNotOlderDuringSplit() {
    NodeProcess writer = jvms.node(WRITER);
    Set<Integer> others = new HashSet<>(Set.of(2, 3, 4, 5));
    jvms.network().split(Delivery.LOST, Set.of(WRITER), others);
    jvms.awaitNoticed(writer, 1);
    jvms.awaitNoticed(jvms.node(2), others.size());
    for (Planned each : planned) written.add(write(writer.client(), each));

    StoreClient stale = jvms.node(2).client();
    ObjectPath replaced = written.get(0).path().with("r", 1);
    assertThat(StoreClient.retrying(() -> stale.get(replaced)).body()).isEqualTo("old");
    for (Written each : written) {
      assertThat(read(stale, each).status()).as("%s", each).isEqualTo(503);
      assertRead(writer.client(), each);
    }
    jvms.network().heal();
  }

  void assertReadEverywhere() {
    for (Written each : written) for (StoreClient node : jvms.clients()) assertRead(node, each);
  }

  /** No replica stores the dots of these tokens any more. */
  void assertAbsentAfterReaping() {
    for (Written each : written) {
      if (each.change() == Change.REPLACE) continue;
      new Replicas(jvms.all()).awaitReaped(each.path());
      NodeResponse read = StoreClient.retrying(() -> read(jvms.node(2).client(), each));
      assertThat(read.status()).as("%s", each).isEqualTo(404);
    }
  }

  /** A ring refuses to replace a dead member while some keys have only one replica. */
  void end() {
    StoreClient writer = jvms.node(WRITER).client();
    assertThat(writer.putProperties("single", "{\"n_val\":3}").status()).isEqualTo(204);
  }

  private static Written write(StoreClient node, Planned plan) {
    HttpRequest.Builder request =
        node.request(plan.path().with("w", 1).with("token", true).path())
            .header("X-Riak-Vclock", plan.context())
            .header("Content-Type", "text/plain")
            .PUT(BodyPublishers.ofString("new"));
    if (plan.change() == Change.DELETE) request.DELETE();
    if (plan.change() == Change.EXPIRE) request.header("X-Gramme-Expires-In", "2");
    NodeResponse response = StoreClient.retrying(() -> node.send(request));
    assertThat(response.status()).as("%s", response).isEqualTo(204);
    return new Written(plan.path(), plan.change(), response.header("X-Gramme-Token"));
  }

  private static void assertRead(StoreClient node, Written write) {
    NodeResponse read = StoreClient.retrying(() -> read(node, write));
    List<String> results =
        switch (write.change()) {
          case REPLACE -> List.of("200 new");
          case DELETE -> List.of("404");
          case EXPIRE -> List.of("200 new", "404");
        };
    String result = read.status() == 200 ? "200 " + read.body() : Integer.toString(read.status());
    assertThat(result).as("%s at %s", write, node.address()).isIn(results);
  }

  private static NodeResponse read(StoreClient node, Written write) {
    String path = write.path().with("r", 1).with("timeout", 2_000).path();
    return node.send(node.request(path).header("X-Gramme-After", write.token()).GET());
  }
}
