package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Network.Delivery;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Counters and sets keep every acknowledged operation exactly once, through network partitions,
 * kills and lost disks.
 */
@Tag("long")
class MergingTypesTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final int CLIENTS = 8;
  private static final int INCREMENTS_PER_CLIENT = 125;
  private static final int DONE = 204;
  private static final int EXISTS = 409;

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final NodeProcess third = JVMS.node(3);

  /** One replica is sufficient, so that both sides of a partition accept operations. */
  @BeforeEach
  void createTypes() {
    for (String type : List.of("set", "counter")) {
      String properties = "{\"props\":{\"datatype\":\"" + type + "\",\"r\":1,\"w\":1,\"dw\":0}}";
      Waiting.that("all members support the data type " + type)
          .until(() -> {
            NodeResponse created = first.client().post("/types/" + type + "s", properties);
            boolean exists = created.body().contains("the bucket type exists");
            return created.status() == DONE || created.status() == EXISTS && exists;
          });
    }
  }

  @AfterEach
  void healNetwork() {
    JVMS.network().heal();
  }

  @Test
  void mergesSetsOfBothSides() {
    String cart = "/types/sets/buckets/carts/datatypes/ann";
    update(first, cart, "{\"add_all\":[\"milk\",\"bread\"]}");
    awaitValue(cart, List.of("bread", "milk"));
    split();
    update(first, cart, "{\"remove\":\"milk\",\"add\":\"tea\"}");
    update(third, cart, "{\"add\":\"eggs\"}");
    heal();
    awaitValue(cart, List.of("bread", "eggs", "tea"));
  }

  @Test
  void removesWithContextOfOtherSide() {
    String cart = "/types/sets/buckets/carts/datatypes/bob";
    split();
    update(first, cart, "{\"add_all\":[\"milk\",\"bread\"]}");
    Object context = first.client().object(cart).get("context");
    update(third, cart, "{\"remove\":\"milk\",\"context\":\"" + context + "\"}");
    heal();
    awaitValue(cart, List.of("bread"));
  }

  @Test
  void keepsWhatWasAddedBesideDelete() {
    String cart = "/types/sets/buckets/carts/datatypes/cat";
    update(first, cart, "{\"add_all\":[\"milk\",\"bread\"]}");
    awaitValue(cart, List.of("bread", "milk"));
    split();
    var delete = first.client().request("/types/sets/buckets/carts/keys/cat").DELETE();
    assertThat(first.client().send(delete).status()).isEqualTo(DONE);
    update(third, cart, "{\"add\":\"eggs\"}");
    heal();
    awaitValue(cart, List.of("eggs"));
  }

  /** {@link SoakTest} has the same fault. */
  @Test
  void countsIncrementsOnceWhileNodeIsKilled() throws Exception {
    String visits = "/types/counters/buckets/pages/datatypes/home";
    AtomicInteger sent = new AtomicInteger();
    AtomicInteger acknowledged = new AtomicInteger();
    ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    try {
      List<Future<?>> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        StoreClient client = JVMS.clients().get(i % JVMS.all().size());
        clients.add(
            threads.submit(() -> {
              for (int n = 0; n < INCREMENTS_PER_CLIENT; n++) {
                sent.incrementAndGet();
                if (isAcknowledged(client, visits)) acknowledged.incrementAndGet();
              }
            }));
      }
      Waiting.that("the clients have begun").until(() -> acknowledged.get() > CLIENTS);
      second.kill();
      for (Future<?> client : clients) client.get();
    } finally {
      threads.shutdownNow();
    }
    JVMS.startAll();
    JVMS.awaitSettled();
    assertThat(acknowledged.get()).isPositive().isLessThan(sent.get());
    awaitEqual(visits);
    assertThat(((Number) value(first, visits)).intValue())
        .isBetween(acknowledged.get(), sent.get());
  }

  @Test
  void countsIncrementsOfLostDiskOnce() {
    String visits = "/types/counters/buckets/pages/datatypes/lost";
    for (NodeProcess node : JVMS.all()) update(node, visits, "2");
    awaitValue(visits, 6);
    second.kill();
    second.disk().wipe();
    JVMS.startAll();
    JVMS.awaitSettled();
    for (NodeProcess node : JVMS.all()) update(node, visits, "1");
    awaitValue(visits, 9);
  }

  private static boolean isAcknowledged(StoreClient client, String path) {
    try {
      return client.post(path, "1").status() == DONE;
    } catch (UncheckedIOException e) {
      return false;
    }
  }

  private void split() {
    JVMS.network().split(Delivery.LOST, Set.of(1, 2), Set.of(3));
    JVMS.awaitNoticed(first, 2);
    JVMS.awaitNoticed(third, 1);
  }

  private static void heal() {
    JVMS.network().heal();
    JVMS.awaitSettled();
  }

  private static void update(NodeProcess node, String path, String operation) {
    NodeResponse response = node.client().post(path, operation);
    assertThat(response.status()).as("%s at %s", response, node).isEqualTo(DONE);
  }

  private static Object value(NodeProcess node, String path) {
    Map<String, Object> document = node.client().object(path);
    return document.get("value");
  }

  private static void awaitValue(String path, Object expected) {
    Waiting.that("all nodes return " + expected)
        .untilAsserted(() -> {
          for (NodeProcess node : JVMS.all())
            assertThat(value(node, path)).as("%s", node).isEqualTo(expected);
        });
  }

  private static void awaitEqual(String path) {
    Waiting.that("all nodes return the same value of " + path)
        .until(() -> JVMS.all().stream().map(node -> value(node, path)).distinct().count() == 1);
  }
}
