package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A program that creates, changes and renews one new key after the other, with conditions. It
 * repeats no request, and none may fail.
 */
final class ConditionalLoad implements AutoCloseable {

  private static final int SOME = 10;

  private final String bucket;
  private final AtomicInteger keys = new AtomicInteger();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> running;
  private StoreClient node;

  /** Starts the program. */
  ConditionalLoad(String bucket, StoreClient node) {
    this.bucket = bucket;
    this.node = node;
    running = thread.scheduleWithFixedDelay(this::useNextKey, 0, 100, TimeUnit.MILLISECONDS);
  }

  /** The earlier node has no request of this program afterwards. */
  synchronized void moveTo(StoreClient other) {
    node = other;
  }

  /** Waits for more keys, and asserts that no request has failed. */
  void awaitMore() {
    int enough = keys.get() + SOME;
    Waiting.that(bucket + " has more keys").until(() -> running.isDone() || keys.get() >= enough);
    if (running.isDone()) assertThat(running).succeedsWithin(0, TimeUnit.SECONDS);
  }

  private synchronized void useNextKey() {
    ObjectPath key = ObjectPath.plain(bucket, "key-" + keys.get());
    expect(204, put(key).header("If-None-Match", "*"));
    String tag = expect(200, node.request(key.path())).header("ETag");
    expect(204, put(key).header("If-Match", tag));
    expect(412, put(key).header("If-Match", tag));
    expect(
        204,
        node.request(key.path())
            .header("X-Gramme-Expires-In", "86400")
            .method("PATCH", BodyPublishers.noBody()));
    keys.incrementAndGet();
  }

  private HttpRequest.Builder put(ObjectPath key) {
    return node.request(key.path())
        .header("Content-Type", "text/plain")
        .header("X-Gramme-Expires-In", "3600")
        .PUT(BodyPublishers.ofString("at " + System.nanoTime()));
  }

  private NodeResponse expect(int status, HttpRequest.Builder request) {
    NodeResponse response = node.send(request);
    assertThat(response.status()).as("%s at %s", response, node.address()).isEqualTo(status);
    return response;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
