package io.gramme.multijvm;

import static io.gramme.multijvm.ConditionalClient.awaitVotes;
import static io.gramme.multijvm.ConditionalClient.revision;
import static io.gramme.multijvm.ConditionalClient.untilDecided;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Network.Delivery;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The keys of a consistent type, and tokens in other buckets, on five nodes. */
@TestMethodOrder(OrderAnnotation.class)
@Tag("long")
class ConsistentKeysTest {

  @RegisterExtension
  static final Jvms JVMS =
      Jvms.fiveAndSpare(
          "consistent",
          "gramme.ring.partitions = 16",
          "gramme.tombstones { grace = 10s, reap-delay = 10s, scan-every = 1s }",
          "gramme.expiry { scan-every = 1s, margin = 1s }");

  private static final String TYPE = "names";
  private static final int RACERS = 16;
  private static final int NAMES = 1_000;
  private static final int PHASES = 5;
  private static final int ADDITIONS_PER_PHASE = 100;

  private final ConditionalClient first = new ConditionalClient(JVMS.node(1).client());

  @BeforeEach
  void createType() {
    ConditionalClient.createType(JVMS.node(1), TYPE);
    awaitVotes(JVMS.node(1));
  }

  @Test
  @Order(1)
  void readsOfAbsentKeysAndFailedConditionsStoreNothing() {
    ObjectPath path = path("absent");

    assertThat(StoreClient.retrying(() -> first.node().get(path)).status()).isEqualTo(404);
    assertThat(untilDecided(() -> first.replace(path, 7, "no")).status()).isEqualTo(412);
    StoreClient client = first.node();
    assertThat(untilDecided(() -> client.send(client.request(path.path()).DELETE())).status())
        .isEqualTo(404);

    for (NodeProcess node : JVMS.all())
      assertThat(replicas().of(node, path)).containsEntry("held", false);
  }

  @Test
  @Order(2)
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void eachNameHasOneWinner() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(RACERS);
    CyclicBarrier start = new CyclicBarrier(RACERS);
    List<StoreClient> nodes = JVMS.clients();
    try {
      for (int name = 0; name < NAMES; name++) {
        ObjectPath path = path("user-" + name);
        List<Callable<Integer>> racers = new ArrayList<>();
        for (int i = 0; i < RACERS; i++) {
          ConditionalClient client = new ConditionalClient(nodes.get(i % nodes.size()));
          String racer = Integer.toString(i);
          racers.add(() -> {
            start.await();
            return untilDecided(() -> client.create(path, racer)).status();
          });
        }
        List<Integer> statuses = new ArrayList<>();
        for (Future<Integer> status : threads.invokeAll(racers)) statuses.add(status.get());
        assertOneWinner(path, statuses, nodes.get(name % nodes.size()));
      }
    } finally {
      threads.shutdownNow();
    }
  }

  /** On a busy machine, a client can receive 503, also the winner. */
  private static void assertOneWinner(ObjectPath path, List<Integer> statuses, StoreClient node) {
    NodeResponse stored = node.get(path);
    if (stored.status() == 503) stored = StoreClient.retrying(() -> node.get(path));
    assertThat(stored.status()).as("%s after %s", path.key(), statuses).isEqualTo(200);
    List<Integer> losers = new ArrayList<>(statuses);
    assertThat(losers.remove(Integer.parseInt(stored.body()))).as(path.key()).isIn(204, 503);
    assertThat(losers).as(path.key()).isSubsetOf(412, 503);
  }

  @Test
  @Order(3)
  void tokenReturnsOwnWriteOr503AndRevisionsGrowAcrossReaping() {
    ObjectPath lock = path("lock");
    long before = revision(untilDecided(() -> first.create(lock, "ann")));
    assertThat(untilDecided(() -> first.delete(lock, before)).status()).isEqualTo(204);
    OwnWrites writes = OwnWrites.prepare(JVMS);

    writes.assertNotOlderDuringSplit();
    writes.assertReadEverywhere();
    writes.assertAbsentAfterReaping();
    writes.end();

    replicas().awaitReaped(lock);
    assertThat(revision(untilDecided(() -> first.create(lock, "bob")))).isGreaterThan(before);
  }

  /** {@link SoakTest} has the same faults. */
  @Test
  @Order(4)
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void countLosesNoAdditionDuringKillsSplitWipedDiskAndReplacement() {
    ObjectPath path = path("count");
    List<NodeProcess> primaries = replicas().primaries(path);
    NodeProcess one = primaries.get(0);
    NodeProcess two = primaries.get(1);
    NodeProcess three = primaries.get(2);
    try (Additions additions = new Additions(path, first.node())) {
      additions.during(ADDITIONS_PER_PHASE, JVMS.all(), one::kill);
      additions.during(ADDITIONS_PER_PHASE, JVMS.all(), () -> killAndStartAll(two));
      additions.during(ADDITIONS_PER_PHASE, JVMS.all(), () -> cutOff(one, path));
      JVMS.network().heal();
      JVMS.awaitSettled();
      additions.during(ADDITIONS_PER_PHASE, JVMS.all(), () -> wipe(one));
      additions.during(ADDITIONS_PER_PHASE, JVMS.all(), () -> replace(two, one));

      // The wiped replica and the new one are the majority now.
      three.kill();
      additions.assertCountedAt(one.client(), PHASES * ADDITIONS_PER_PHASE * Additions.CLIENTS);
    }
  }

  private static void killAndStartAll(NodeProcess node) {
    node.kill();
    JVMS.startAll();
  }

  private static void cutOff(NodeProcess node, ObjectPath path) {
    Set<Integer> others = new HashSet<>(Set.of(1, 2, 3, 4, 5));
    int number = JVMS.all().indexOf(node) + 1;
    others.remove(number);
    JVMS.network().split(Delivery.LATE, Set.of(number), others);
    assertThat(node.client().get(path.with("timeout", 2_000)).status()).isEqualTo(503);
  }

  private static void wipe(NodeProcess node) {
    node.kill();
    node.disk().wipe();
    JVMS.startAll();
    awaitVotes(node);
  }

  private static void replace(NodeProcess dead, NodeProcess by) {
    NodeProcess successor = JVMS.node(6);
    Operator operator = new Operator(by);
    dead.kill();
    JVMS.removeMember(dead);
    successor.start();
    operator.stageReplacement(dead, successor);
    operator.commit();
    JVMS.addMember(successor);
    JVMS.awaitSettled();
    Waiting.that("all transfers are settled").until(operator::isSettled);
    awaitVotes(successor);
  }

  private static Replicas replicas() {
    return new Replicas(JVMS.all());
  }

  private static ObjectPath path(String key) {
    return new ObjectPath(TYPE, "users", key, "");
  }
}
