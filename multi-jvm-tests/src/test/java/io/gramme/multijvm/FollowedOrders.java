package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.bench.orders.Invoice;
import io.gramme.bench.orders.Invoices;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sample orders in one bucket, a client that changes them through any node, and a consumer that
 * follows them. Most changes create an order, so that a later change seldom hides a missed one.
 */
final class FollowedOrders implements AutoCloseable {

  private static final List<Invoice> ORDERS = Invoices.bundled().all();
  private static final int BEFORE_FEED = 10;
  private static final Duration PAUSE = Duration.ofMillis(150);

  private final FeedBucket bucket;
  private final Jvms ring;
  private final Random random = new Random();
  private final Set<String> keys = ConcurrentHashMap.newKeySet();
  private final AtomicInteger acknowledged = new AtomicInteger();
  private final Mirror mirror;
  private final Repetition following;

  /** Stores some orders, turns the feed on, and starts the consumer. */
  FollowedOrders(FeedBucket bucket, Jvms ring) {
    this.bucket = bucket;
    this.ring = ring;
    while (keys.size() < BEFORE_FEED) change();
    bucket.setFeed(ring.clients(), true);
    mirror = Mirror.of(bucket, ring);
    following = Repetition.following(mirror);
  }

  Mirror mirror() {
    return mirror;
  }

  /** Starts the client. */
  Repetition changing() {
    return new Repetition(() -> {
      change();
      return PAUSE;
    });
  }

  private void change() {
    List<NodeProcess> serving = ring.all().stream().filter(NodeProcess::isServing).toList();
    StoreClient node = serving.get(random.nextInt(serving.size())).client();
    // Of six changes, four create an order, one writes an order again, and one deletes an order.
    int kind = keys.isEmpty() ? 2 : random.nextInt(6);
    Invoice order = ORDERS.get(kind < 2 ? random.nextInt(keys.size()) : keys.size());
    keys.add(order.number());
    try {
      NodeResponse response =
          kind == 0
              ? bucket.delete(node, order.number())
              : bucket.add(node, order.number(), order.json() + " " + random.nextInt());
      assertThat(response.status()).as("%s", response).isIn(204, 404, 503);
      if (response.isAcknowledged()) acknowledged.incrementAndGet();
    } catch (UncheckedIOException e) {
      // The node was killed or paused. The comparison of mirror and bucket covers either outcome.
    }
  }

  /** The number of acknowledged changes. */
  int acknowledged() {
    return acknowledged.get();
  }

  /** Waits until the mirror equals the bucket, as a node reads it. */
  void awaitMirrored(NodeProcess node) {
    mirror.awaitEqual(node.client(), keys);
  }

  @Override
  public void close() {
    following.close();
  }

  @Override
  public String toString() {
    return bucket.toString();
  }
}
