package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.ClientGroup.RequestOptions;
import io.gramme.multijvm.Listing.Paged;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** With more nodes than replicas, fallbacks act for unreachable primaries. */
@Tag("ring")
class FiveNodesTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.FIVE;

  /** With two primaries down, only one replica has the earlier writes. */
  private static final RequestOptions READ_ONE_WRITE_TWO = new RequestOptions(1, 2, 3_000);

  @Test
  void acceptsWritesWithTwoPrimariesDownAndDeliversHints() {
    Replicas replicas = new Replicas(JVMS.all());
    ObjectPath known = ObjectPath.siblings("carts", "known");
    ObjectPath former = besides(known, replicas);
    List<NodeProcess> inOrder = replicas.inOrder(known);
    NodeProcess away = inOrder.get(0);
    NodeProcess awayToo = inOrder.get(1);
    NodeProcess remaining = inOrder.get(2);
    NodeProcess last = inOrder.get(4);
    IndexedKeys indexed = IndexedKeys.write("indexed-two-down", last.client());
    try (Workload workload = new Workload("two-primaries-down", JVMS)) {
      ClientGroup all =
          workload.addClients(
              "at the other three, R=1, W=2", READ_ONE_WRITE_TWO, remaining, inOrder.get(3), last);
      workload.awaitServed(60, all);
      NodeResponse before =
          StoreClient.retrying(() -> remaining.client().put(former.with("w", 3), "flour"));
      assertThat(before.isAcknowledged()).as("%s", before).isTrue();

      workload.begin("two primaries are killed");
      away.kill();
      awayToo.kill();
      workload.assertServedAfterDetection(all);
      NodeResponse written = remaining.client().put(known.with("w", 2), "milk");
      assertThat(written.isAcknowledged()).as("%s", written).isTrue();
      NodeResponse strict = remaining.client().put(known.with("pw", 2), "bread");
      assertThat(strict.status()).as("two primaries are down").isEqualTo(503);
      assertThat(last.client().get(known.with("r", 2)).lines()).contains("milk");
      assertThat(last.client().get(former.with("r", 1)).lines()).containsExactly("flour");
      assertThat(last.client().get(former.with("r", 2)).status())
          .as("fallbacks have no earlier value")
          .isEqualTo(503);
      indexed.assertRefusedBy(last.client(), "quorum", away, awayToo);
      indexed.assertFoundBy(last.client(), "1");

      workload.begin("they are running again");
      JVMS.startAll();
      workload.awaitServed(60, all);
      workload.closeAndCheck();
    }
    replicas.awaitEqual(Set.of(known, former));
    assertThat(away.client().get(known.with("pr", 3)).lines()).contains("milk");
    JVMS.all().forEach(NodeProcess::awaitNoHints);
    indexed.assertFoundBy(away.client(), "all");
  }

  /** The paused node runs the requests in its sockets after others have replaced their values. */
  @Test
  void keepsWhatReplacedWritesThatPausedNodeRunsLate() {
    NodeProcess paused = JVMS.node(5);
    String sets = "{\"props\":{\"datatype\":\"set\"}}";
    NodeResponse created = StoreClient.retrying(() -> paused.client().post("/types/sets", sets));
    assertThat(created.status()).as("%s", created).isEqualTo(204);
    IndexedKeys indexed = IndexedKeys.write("indexed-paused", paused.client());
    indexed.change(paused.client());
    try (Overwrites warmUp = new Overwrites("late", JVMS.all())) {
      warmUp.run("warm-");
    }
    // A client would avoid a node that was slow in the warm-up, and leave nothing in its sockets.
    Waiting.that("no member is late")
        .until(() ->
            JVMS.clients().stream()
                .allMatch(it -> it.send(it.request("/ping")).header("X-Gramme-Late").isEmpty()));
    try (Overwrites overwrites = new Overwrites("late", JVMS.all())) {
      long retries = overwrites.retries();
      paused.pause();
      overwrites.run("paused-");
      indexed.assertFoundBy(JVMS.node(1).client(), "quorum");
      paused.resume();
      assertThat(overwrites.retries()).as("the client repeats requests").isGreaterThan(retries);
      JVMS.awaitSettled();
      JVMS.all().forEach(NodeProcess::awaitNoHints);
      overwrites.assertReplaced("paused-");
    }
  }

  /** Each side of a split fills the key to its limit. Hints and repair then merge the siblings. */
  @Test
  void movesReadsAndReplacesRecordThatMergesHaveGrownBeyondAFrame() {
    ObjectPath path = ObjectPath.siblings("carts", "grown");
    Replicas replicas = new Replicas(JVMS.all());
    List<NodeProcess> inOrder = replicas.inOrder(path);
    JVMS.network()
        .split(Network.Delivery.LOST, Set.of(1), Set.of(2), Set.of(3), Set.of(4), Set.of(5));
    try {
      for (NodeProcess node : inOrder.subList(0, 3)) {
        JVMS.awaitNoticed(node, 1);
        for (int i = 0; i < 4; i++) {
          NodeResponse written =
              node.client().put(path.with("w", 1).with("dw", 0), (node.id() + i).repeat(333_333));
          assertThat(written.isAcknowledged()).as("%s", written).isTrue();
        }
      }
    } finally {
      JVMS.network().heal();
    }
    JVMS.awaitSettled();
    replicas.awaitEqual(Set.of(path));

    NodeProcess wiped = inOrder.get(0);
    wiped.kill();
    wiped.disk().wipe();
    JVMS.startAll();
    wiped.awaitVerified();
    replicas.awaitEqual(Set.of(path));

    StoreClient outsider = inOrder.get(4).client();
    NodeResponse read = StoreClient.retrying(() -> outsider.get(path));
    assertThat(read.values().size()).isEqualTo(12);
    assertThat(outsider.put(path.with("w", 3), "merged", read.context()).isAcknowledged()).isTrue();
    assertThat(outsider.get(path).values()).containsExactly("merged");
  }

  /** Nodes also list and query partitions that they do not replicate. */
  @Test
  void findsAllKeysAtEveryNodeForEachNumberOfReplicas() {
    for (int replicas : List.of(1, 2, 3, 5)) {
      String bucket = "listed-" + replicas;
      NodeResponse set =
          JVMS.node(1).client().putProperties(bucket, "{\"n_val\":" + replicas + "}");
      assertThat(set.status()).isEqualTo(204);
      IndexedKeys indexed = IndexedKeys.write(bucket, JVMS.node(2).client());
      assertListed(bucket, indexed.keys());
      for (StoreClient client : JVMS.clients()) indexed.assertFoundBy(client, "quorum");
    }
  }

  private static void assertListed(String bucket, Set<String> keys) {
    Listing listing = new Listing("default", bucket);
    for (StoreClient client : JVMS.clients()) {
      String node = bucket + " at " + client.address();
      NodeResponse whole = listing.whole(client);
      assertThat(whole.status()).as("%s: %s", node, whole).isEqualTo(200);
      assertThat(Listing.keys(whole)).as(node).hasSameElementsAs(keys).hasSize(keys.size());
      assertThat(Listing.keys(listing.streamed(client))).as(node).hasSameElementsAs(keys);
      assertThat((List<?>) client.object("/buckets?buckets=true").get("buckets"))
          .as(node)
          .anyMatch(bucket::equals);
    }
    Paged paged = listing.pagedBy(JVMS.clients(), 3);
    assertThat(paged.isComplete()).isTrue();
    assertThat(paged.keys()).hasSameElementsAs(keys).hasSize(keys.size());
  }

  /** Another key with the same three primaries. */
  private static ObjectPath besides(ObjectPath path, Replicas replicas) {
    Set<NodeProcess> primaries = Set.copyOf(replicas.primaries(path));
    return Stream.iterate(0, number -> number + 1)
        .map(number -> ObjectPath.siblings("carts", "former-" + number))
        .filter(other -> Set.copyOf(replicas.primaries(other)).equals(primaries))
        .findFirst()
        .orElseThrow();
  }
}
