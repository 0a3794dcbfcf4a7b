package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.bench.orders.Invoice;
import io.gramme.bench.orders.Invoices;
import io.gramme.multijvm.Network.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Change feeds on five nodes with the shipped settings. The last two tests shorten the times of one
 * node, because reaping takes minutes and the retention a day.
 */
@TestMethodOrder(OrderAnnotation.class)
@Tag("long")
class ChangeFeedTest {

  @RegisterExtension static final Jvms JVMS = Jvms.fiveAndSpare("feed");

  private static final int WRITTEN_ONCE = 300;
  private static final int CHANGES_PER_STEP = 5;
  private static final String CONSISTENT = "consistent";

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final List<FollowedOrders> followed = new ArrayList<>();

  @AfterEach
  void endConsumers() {
    followed.forEach(FollowedOrders::close);
  }

  @Test
  @Order(1)
  void keyThatIsWrittenOnceCausesAtMostOneAndAHalfEvents() {
    FeedBucket bucket = FeedBucket.plain("once");
    bucket.setFeed(JVMS.clients(), true);
    Mirror live = Mirror.of(bucket, JVMS);
    Mirror late = Mirror.of(bucket, JVMS);
    List<Invoice> orders = Invoices.bundled().first(WRITTEN_ONCE).all();
    List<StoreClient> nodes = JVMS.clients();

    Repetition following = Repetition.following(live);
    try (following) {
      IntStream.range(0, orders.size())
          .parallel()
          .forEach(i ->
              store(
                  nodes.get(i % nodes.size()),
                  bucket.key(orders.get(i).number()),
                  orders.get(i).json()));
      live.awaitCompletePage();
    }
    for (Mirror mirror : List.of(live, late)) {
      mirror.readUntil("has all orders", () -> mirror.copy().size() == orders.size());
      mirror.readUntil("is at the end of the logs", mirror::isAtEnd);
      assertThat(mirror.gaps()).isEmpty();
      assertThat(mirror.changes().size())
          .as("%s", mirror)
          .isLessThanOrEqualTo(orders.size() * 3 / 2);
    }
  }

  private static void store(StoreClient node, ObjectPath path, String value) {
    NodeResponse stored = StoreClient.retrying(() -> node.put(path, value));
    assertThat(stored.isAcknowledged()).as("%s", stored).isTrue();
  }

  @Test
  @Order(2)
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void mirrorsEqualBucketsAfterFaults() {
    String sets = "{\"props\":{\"datatype\":\"set\"}}";
    assertThat(first.client().post("/types/" + FeedBucket.SETS, sets).status()).isEqualTo(204);
    ConditionalClient.createType(first, CONSISTENT);
    ConditionalClient.awaitVotes(first);
    FeedBucket oneReplica = FeedBucket.plain("one-replica");
    oneReplica.setProperties(first.client(), "{\"n_val\":1}");
    Mirror ofOneReplica = follow(oneReplica).mirror();
    List<FollowedOrders> replicated =
        List.of("default", "siblings", FeedBucket.SETS, CONSISTENT).stream()
            .map(type -> follow(new FeedBucket(type, "orders")))
            .toList();

    change(this::split);
    changeAndCompare(this::heal);

    for (Runnable fault : List.<Runnable>of(second::kill, JVMS.node(3)::pause)) {
      change(fault);
      replicated.forEach(orders -> orders.awaitMirrored(first));
      changeAndCompare(JVMS::startAll);
    }

    change(JVMS.node(4)::kill);
    replicated.forEach(orders -> orders.awaitMirrored(first));
    assertThat(ofOneReplica.gaps()).isEmpty();
    changeAndCompare(() -> startWithWipedDisk(JVMS.node(4)));
    changeAndCompare(() -> join(JVMS.node(6)));

    assertThat(ofOneReplica.gaps()).as("responses with 410 for n_val 1").hasSize(1);
    for (FollowedOrders orders : replicated) {
      assertThat(orders.mirror().gaps()).as("responses with 410 for %s", orders).isEmpty();
      assertThat(orders.mirror().changes()).as("%s", orders).anyMatch(ChangeFeedTest::isDelete);
    }
  }

  private FollowedOrders follow(FeedBucket bucket) {
    FollowedOrders orders = new FollowedOrders(bucket, JVMS);
    followed.add(orders);
    return orders;
  }

  /** Changes the orders of all buckets during a step, and for some time after it. */
  private void change(Runnable step) {
    List<Repetition> clients = followed.stream().map(FollowedOrders::changing).toList();
    try {
      step.run();
      List<Integer> before = followed.stream().map(FollowedOrders::acknowledged).toList();
      for (int i = 0; i < followed.size(); i++) {
        FollowedOrders orders = followed.get(i);
        int wanted = before.get(i) + CHANGES_PER_STEP;
        Waiting.that(orders + " accepts changes").until(() -> orders.acknowledged() >= wanted);
      }
    } finally {
      clients.forEach(Repetition::close);
    }
  }

  /** The same for a step after which the ring is whole. */
  private void changeAndCompare(Runnable step) {
    change(step);
    JVMS.all().forEach(NodeProcess::awaitNoHints);
    followed.parallelStream().forEach(orders -> orders.mirror().awaitCompletePage());
    followed.parallelStream().forEach(orders -> orders.awaitMirrored(second));
  }

  /** Each side has the majority of some keys. */
  private void split() {
    JVMS.network().split(Delivery.LOST, Set.of(1, 2), Set.of(3, 4, 5));
    Waiting.that("the sides lose each other")
        .until(() -> Jvms.reaches(first, Set.of(first.id(), second.id())));
  }

  private void heal() {
    JVMS.network().heal();
    JVMS.awaitSettled();
  }

  private void startWithWipedDisk(NodeProcess node) {
    node.disk().wipe();
    JVMS.startAll();
    node.awaitVerified();
    ConditionalClient.awaitVotes(first);
  }

  private void join(NodeProcess node) {
    Operator operator = new Operator(first);
    node.start();
    operator.stageJoin(node);
    operator.commit();
    node.awaitServing();
    JVMS.addMember(node);
    JVMS.awaitSettled();
    Waiting.that("all transfers are settled").until(operator::isSettled);
  }

  private static boolean isDelete(JsonNode change) {
    return change.get("deleted").booleanValue();
  }

  @Test
  @Order(3)
  void lateConsumerReceivesReapedDeleteAndExpiry() {
    FeedBucket bucket = FeedBucket.plain("reaped");
    Replicas replicas = new Replicas(JVMS.all());
    // The owner of a partition reaps its tombstones.
    List<ObjectPath> paths =
        IntStream.iterate(0, i -> i + 1)
            .mapToObj(i -> bucket.key("key-" + i).with("w", "all"))
            .filter(path -> replicas.inOrder(path).get(0) == first)
            .limit(3)
            .toList();
    ObjectPath deleted = paths.get(0);
    ObjectPath expired = paths.get(1);
    ObjectPath kept = paths.get(2);
    bucket.setFeed(JVMS.clients(), true);
    store(second.client(), deleted, "milk");
    store(second.client(), kept, "milk");
    assertThat(
            StoreClient.retrying(() -> second.client().putExpiring(expired, "brief", 3)).status())
        .isEqualTo(204);
    Mirror late = Mirror.of(bucket, JVMS);
    assertThat(late.copy()).containsKeys(deleted.key(), kept.key());

    assertThat(bucket.delete(second.client(), deleted.key()).status()).isEqualTo(204);
    restart(
        first,
        "gramme.tombstones { grace = 1s, reap-delay = 1s, scan-every = 1s }",
        "gramme.expiry { scan-every = 1s, margin = 1s }");
    replicas.awaitReaped(deleted);

    late.readUntil(
        "has the delete and the expiry",
        () -> Stream.of(deleted, expired).noneMatch(path -> late.changesOf(path).isEmpty()));
    assertThat(late.copy()).isEqualTo(Map.of(kept.key(), Set.of("milk")));
    assertThat(late.gaps()).isEmpty();
    assertThat(late.changesOf(deleted))
        .allMatch(change -> isDelete(change) && !change.has("context"));
  }

  @Test
  @Order(4)
  void lateConsumerReceives410AfterRetentionAndBeginsAgain() {
    FeedBucket bucket = FeedBucket.plain("trimmed");
    ObjectPath path = bucket.key("order").with("w", "all");
    bucket.setFeed(JVMS.clients(), true);
    Mirror late = Mirror.of(bucket, JVMS);
    store(first.client(), path, "milk");

    restart(new Replicas(JVMS.all()).primaries(path).get(0), "gramme.changes.retention = 1s");
    for (StoreClient node : JVMS.clients())
      Waiting.that(node.address() + " refuses the cursor")
          .until(() -> bucket.page(node, late.cursor(), Duration.ZERO).status() == 410);

    late.readUntil("has the order", () -> !late.gaps().isEmpty() && !late.copy().isEmpty());
    assertThat(late.gaps()).singleElement().asString().contains("retention");
    assertThat(late.copy()).isEqualTo(Map.of("order", Set.of("milk")));
  }

  private static void restart(NodeProcess node, String... settings) {
    node.stop();
    node.configure(settings);
    JVMS.startAll();
  }
}
