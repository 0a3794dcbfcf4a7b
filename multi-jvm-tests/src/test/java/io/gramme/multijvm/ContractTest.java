package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Listing.Page;
import io.gramme.multijvm.Listing.Paged;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** All nodes of a cluster together satisfy the HTTP API. */
@Tag("ring")
class ContractTest {

  @RegisterExtension
  static final Jvms JVMS =
      Jvms.three(
          "contract",
          "gramme.ring.partitions = 16",
          "gramme.expiry { scan-every = 1s, margin = 1s }");

  private static final Duration LIFETIME = Duration.ofSeconds(2);
  private static final int SOME = 40;
  private static final String EXPIRES_IN = "X-Gramme-Expires-In";
  private static final String[] IDS = {"n1", "n2", "n3"};
  private static final String EXPLAIN = "X-Gramme-Explain";

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final NodeProcess third = JVMS.node(3);
  private final Replicas replicas = new Replicas(JVMS.all());

  @Test
  void replacesExpiredValueByTombstoneOnEveryReplica() {
    String seconds = String.valueOf(LIFETIME.toSeconds());
    ObjectPath byHeader =
        readInItsTime(ObjectPath.siblings("fading", "by its header"), EXPIRES_IN, seconds);
    first.client().putProperties("sessions", properties(LIFETIME.toSeconds()));
    ObjectPath byBucket = readInItsTime(ObjectPath.plain("sessions", "by its bucket"));
    for (ObjectPath path : List.of(byHeader, byBucket)) {
      for (NodeProcess node : JVMS.all()) awaitDeleted(node, path);
      for (NodeProcess node : JVMS.all()) awaitTombstone(node, path);
      assertThat(replicas.digests(path)).as("%s", path).hasSize(1);
    }
    long expired = JVMS.all().stream().mapToLong(n -> n.metric("gramme_versions_expired")).sum();
    assertThat(expired).as("two values on three replicas each").isGreaterThanOrEqualTo(6);
  }

  @Test
  void keepsValueWithoutExpiryInBucketWithLifetime() {
    first.client().putProperties("kept", properties(1));
    ObjectPath permanent = ObjectPath.plain("kept", "for ever");
    ObjectPath fading = ObjectPath.plain("kept", "for a second");
    put(first, permanent, "milk", EXPIRES_IN, "0");
    put(first, fading, "bread");
    for (NodeProcess node : JVMS.all()) awaitDeleted(node, fading);
    for (NodeProcess node : JVMS.all()) {
      NodeResponse read = node.client().get(permanent);
      assertThat(read.values()).as("%s", read).containsExactly("milk");
      assertThat(read.header(EXPIRES_IN)).isEmpty();
    }
  }

  @Test
  void explanationNamesRequestedNodes() {
    ObjectPath path = ObjectPath.siblings("explained", "cart");
    Explanation write =
        Explanation.ofHeader(put(first, path.with("w", 3), "milk", EXPLAIN, "true"));
    assertThat(write.nodes()).as("%s", write).contains("n1", "n2", "n3");
    ObjectPath all = path.with("r", 3);
    for (NodeProcess node : JVMS.all()) {
      StoreClient client = node.client();
      NodeResponse read =
          StoreClient.retrying(
              () -> client.send(client.request(all.path()).header(EXPLAIN, "true").GET()));
      assertThat(read.body()).isEqualTo("milk");
      assertThat(Explanation.ofHeader(read).nodes("answered")).containsExactlyInAnyOrder(IDS);
      Explanation inPlace = explained(client, all);
      assertThat(inPlace.nodes("coordinates")).containsExactly(node.id());
      assertThat(inPlace.nodes("answered")).containsExactlyInAnyOrder(IDS);
    }
  }

  @Test
  void explanationNamesUnreachableNode() {
    ObjectPath path = ObjectPath.siblings("explained", "missed");
    third.kill();
    JVMS.awaitSettled();
    Explanation write =
        Explanation.ofHeader(put(first, path.with("w", 2), "milk", EXPLAIN, "true"));
    assertThat(write.details("plans")).as("%s", write).anyMatch(each -> each.contains("n3"));
    assertThat(write.nodes("asked")).contains("n1", "n2").doesNotContain("n3");
    assertThat(write.details("asked"))
        .as("%s", write)
        .anyMatch(each -> each.contains("store a hint for n3"));
    assertThat(explained(second.client(), path).nodes("answered"))
        .contains("n1", "n2")
        .doesNotContain("n3");
  }

  /** The explanation that replaces the value in the response. */
  private static Explanation explained(StoreClient client, ObjectPath path) {
    ObjectPath byHeader = path.with("explain", true);
    Map<String, Object> document = client.object(byHeader.path());
    assertThat(document).containsEntry("status", 200);
    return Explanation.of(document);
  }

  @Test
  void returnsSameListAtEveryNodeWhileOneIsDown() {
    Listing listing = new Listing("siblings", "listed");
    List<ObjectPath> paths = paths("listed");
    for (ObjectPath path : paths) put(first, path.with("w", 3), "milk");
    replicas.awaitEqual(paths);
    Set<String> keys = paths.stream().map(ObjectPath::key).collect(Collectors.toSet());
    for (NodeProcess node : JVMS.all()) {
      assertThat(Listing.keys(listing.whole(node.client()))).hasSameElementsAs(keys).hasSize(SOME);
      assertThat(Listing.keys(listing.streamed(node.client()))).hasSameElementsAs(keys);
    }
    for (int max : List.of(1, 7, SOME, SOME + 1)) {
      Paged turns = listing.pagedBy(JVMS.clients(), max);
      assertThat(turns.keys()).as("%d at a time", max).hasSameElementsAs(keys).hasSize(SOME);
      assertThat(turns.isComplete()).isTrue();
    }
    whileOneIsDown(listing, keys);
  }

  private void whileOneIsDown(Listing listing, Set<String> keys) {
    Page begun = listing.page(third.client(), 7, "");
    third.kill();
    Set<String> listed = new HashSet<>(begun.keys());
    // Before the failure is detected, a node may wait for the stopped one or report an incomplete
    // list.
    Page page = listing.page(first.client(), 7, begun.continuation());
    listed.addAll(page.keys());
    while (!page.isLast()) {
      page = listing.page(second.client(), 7, page.continuation());
      listed.addAll(page.keys());
    }
    if (page.isComplete()) assertThat(listed).isEqualTo(keys);
    JVMS.awaitSettled();
    for (NodeProcess node : List.of(first, second)) {
      NodeResponse whole = listing.whole(node.client());
      assertThat(whole.status()).as("%s", whole).isEqualTo(200);
      assertThat(Listing.keys(whole)).hasSameElementsAs(keys).hasSize(SOME);
    }
    Paged turns = listing.pagedBy(Jvms.clientsOf(first, second), 7);
    assertThat(turns.isComplete()).isTrue();
    assertThat(turns.keys()).hasSameElementsAs(keys).hasSize(SOME);
  }

  @Test
  void acceptsNewBucketTypeAtEveryNodeImmediately() {
    for (NodeProcess maker : JVMS.all()) {
      String type = "made-at-" + maker.id();
      assertThat(createType(maker, type)).isEqualTo(204);
      for (NodeProcess node : JVMS.all()) {
        ObjectPath path = new ObjectPath(type, "carts", node.id(), "");
        put(node, path, "milk");
        put(node, path, "bread");
        assertThat(node.client().get(path).values())
            .as("a new type allows siblings")
            .containsExactlyInAnyOrder("milk", "bread");
      }
      assertThat(createType(second, type)).as("the type exists").isEqualTo(409);
    }
  }

  @Test
  void losesNoAcknowledgedWriteWhenConditionalWritesRace() {
    int races = 0;
    for (ObjectPath path : paths("raced")) {
      List<CompletableFuture<NodeResponse>> race = new ArrayList<>();
      for (NodeProcess node : List.of(first, second))
        race.add(
            CompletableFuture.supplyAsync(
                () -> send(node, path, "by " + node.id(), "If-None-Match", "*")));
      List<Integer> statuses = race.stream().map(each -> each.join().status()).toList();
      assertThat(statuses).isSubsetOf(204, 412, 503);
      // A write with status 503 can have succeeded. It occurs only if the machine is too busy for
      // three nodes.
      if (statuses.contains(503)) continue;
      Set<String> taken = new HashSet<>();
      for (int i = 0; i < 2; i++)
        if (statuses.get(i) == 204) taken.add("by " + JVMS.node(i + 1).id());
      assertThat(taken).as("first at %s", path).isNotEmpty();
      for (NodeProcess node : JVMS.all())
        assertThat(StoreClient.retrying(() -> node.client().get(path)).values())
            .as("%s at %s", path, node)
            .containsExactlyInAnyOrderElementsOf(taken);
      NodeResponse late =
          StoreClient.retrying(() -> send(third, path, "late", "If-None-Match", "*"));
      assertThat(late.status()).as("%s", late).isEqualTo(412);
      races++;
    }
    assertThat(races).as("races with two responses").isPositive();
  }

  @Test
  void countsRequestsOfEachNodeAndReportsNoLosses() {
    assertThat(createType(first, "metered")).isEqualTo(204);
    Map<NodeProcess, Metrics> before = new HashMap<>();
    for (NodeProcess node : JVMS.all()) before.put(node, Metrics.of(node.client()));
    for (NodeProcess node : JVMS.all()) {
      ObjectPath path = new ObjectPath("metered", "carts", node.id(), "");
      for (int i = 1; i <= 3; i++) {
        String context = node.client().get(path).context();
        NodeResponse written =
            context.isEmpty()
                ? node.client().put(path, "milk")
                : node.client().put(path, "milk " + i, context);
        assertThat(written.isAcknowledged()).as("%s", written).isTrue();
      }
      assertThat(send(node, path, "bread", "If-None-Match", "*").status()).isEqualTo(412);
      node.client().delete(path, node.client().get(path).context());
      assertThat(new Listing("metered", "carts").whole(node.client()).status()).isEqualTo(200);
    }
    for (NodeProcess node : JVMS.all())
      Waiting.that(node + " has counted its requests")
          .untilAsserted(() -> {
            Metrics after = Metrics.of(node.client());
            assertThat(after.requests("metered", "get", "absent")).isEqualTo(1);
            assertThat(after.requests("metered", "get", "done")).isEqualTo(3);
            assertThat(after.requests("metered", "put", "done")).isEqualTo(3);
            assertThat(after.requests("metered", "put", "conflict")).isEqualTo(1);
            assertThat(after.requests("metered", "delete", "done")).isEqualTo(1);
            assertThat(after.requests("metered", "list", "done")).isEqualTo(1);
          });
    for (NodeProcess node : JVMS.all()) {
      Metrics after = Metrics.of(node.client());
      assertThat(after.sum("gramme_ready")).isEqualTo(1);
      assertThat(after.losses()).as("%s", node).isEqualTo(before.get(node).losses());
    }
  }

  /**
   * Writes a value and reads it at every node before it expires. On a busy machine that can take
   * too long; the next attempt then uses another key.
   *
   * @return the path of the value that was read in time
   */
  private ObjectPath readInItsTime(ObjectPath path, String... headers) {
    List<ObjectPath> tried = new ArrayList<>();
    List<NodeResponse> reads = new ArrayList<>();
    Waiting.that(path + " is read at all nodes before it expires")
        .until(() -> {
          tried.add(
              new ObjectPath(path.type(), path.bucket(), path.key() + " " + tried.size(), ""));
          ObjectPath now = tried.get(tried.size() - 1);
          long begun = System.nanoTime();
          put(first, now, "milk", headers);
          reads.clear();
          for (StoreClient client : JVMS.clients()) reads.add(client.get(now));
          return System.nanoTime() - begun < LIFETIME.toNanos();
        });
    for (NodeResponse read : reads) {
      assertThat(read.values()).as("%s", read).containsExactly("milk");
      assertThat(read.header(EXPIRES_IN)).as("seconds left, rounded up").isIn("1", "2");
    }
    return tried.get(tried.size() - 1);
  }

  private static void awaitDeleted(NodeProcess node, ObjectPath path) {
    Waiting.that(path + " is deleted at " + node)
        .until(() -> node.client().get(path).status() != 200);
    NodeResponse read = node.client().get(path);
    assertThat(read.status()).as("%s", read).isEqualTo(404);
    assertThat(read.header("X-Riak-Deleted")).isEqualTo("true");
    assertThat(read.context()).isNotEmpty();
  }

  private void awaitTombstone(NodeProcess node, ObjectPath path) {
    Waiting.that(path + " is a tombstone at " + node)
        .until(() -> Boolean.TRUE.equals(replicas.of(node, path).get("deleted")));
  }

  private static String properties(long expiresIn) {
    return "{\"gramme_expires_in\":" + expiresIn + "}";
  }

  private static List<ObjectPath> paths(String bucket) {
    return IntStream.range(0, SOME).mapToObj(i -> ObjectPath.siblings(bucket, "key-" + i)).toList();
  }

  private static int createType(NodeProcess node, String type) {
    return node.client().post("/types/" + type, "{\"props\":{}}").status();
  }

  private static NodeResponse put(
      NodeProcess node, ObjectPath path, String value, String... headers) {
    NodeResponse response = StoreClient.retrying(() -> send(node, path, value, headers));
    assertThat(response.isAcknowledged()).as("%s at %s", response, node).isTrue();
    return response;
  }

  private static NodeResponse send(
      NodeProcess node, ObjectPath path, String value, String... headers) {
    HttpRequest.Builder request =
        node.client().request(path.path()).header("Content-Type", "text/plain");
    for (int i = 0; i < headers.length; i += 2) request.header(headers[i], headers[i + 1]);
    return node.client().send(request.PUT(BodyPublishers.ofString(value)));
  }
}
