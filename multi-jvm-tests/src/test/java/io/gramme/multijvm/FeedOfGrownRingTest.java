package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A change can be missing although each log that a cursor names is intact. */
@Tag("long")
class FeedOfGrownRingTest {

  @RegisterExtension
  static final Jvms JVMS =
      Jvms.growing(
          "grown", 6, "gramme.tombstones { grace = 5s, reap-delay = 5s, scan-every = 1s }");

  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void lateConsumerReceives410AfterThreeNodesJoinedAndLostTheirDisks() {
    FeedBucket bucket = FeedBucket.plain("orders");
    StoreClient client = JVMS.node(1).client();
    List<String> keys = IntStream.range(0, 100).mapToObj(i -> "order-" + i).toList();
    for (String key : keys)
      assertThat(StoreClient.retrying(() -> bucket.add(client, key, "milk")).status())
          .isEqualTo(204);
    bucket.setFeed(JVMS.clients(), true);
    Mirror late = Mirror.of(bucket, JVMS);
    assertThat(late.copy()).hasSameSizeAs(keys);

    List<NodeProcess> joined = List.of(JVMS.node(4), JVMS.node(5), JVMS.node(6));
    join(joined);
    for (String key : keys)
      assertThat(StoreClient.retrying(() -> bucket.delete(client, key)).status()).isIn(204, 404);
    Replicas replicas = new Replicas(JVMS.all());
    for (String key : keys) replicas.awaitReaped(bucket.key(key));
    for (NodeProcess node : joined) {
      node.kill();
      node.disk().wipe();
      // A node that has joined has no seeds, and its disk no longer names the members.
      node.configure("gramme.seeds = [\"" + client.address() + "\"]");
      JVMS.startAll();
      node.awaitVerified();
    }

    late.readUntil("is empty", () -> late.copy().isEmpty());
    assertThat(late.gaps()).hasSize(1);
    assertThat(late.changes()).isEmpty();
  }

  private static void join(List<NodeProcess> nodes) {
    Operator operator = new Operator(JVMS.node(1));
    nodes.forEach(NodeProcess::start);
    nodes.forEach(operator::stageJoin);
    operator.commit();
    nodes.forEach(JVMS::addMember);
    JVMS.awaitSettled();
    Waiting.that("all transfers are settled").until(operator::isSettled);
  }
}
