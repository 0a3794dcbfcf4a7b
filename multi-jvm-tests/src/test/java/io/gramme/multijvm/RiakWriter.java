package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A program that writes new keys with Riak's client for Java. After each write, it reads an earlier
 * key. The value of a key is its name.
 */
final class RiakWriter implements AutoCloseable {

  /** The interval between two writes, which leaves the processors to the nodes. */
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final RiakJavaClient client;
  private final String bucket;
  private final List<String> acknowledged = new CopyOnWriteArrayList<>();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final Thread thread;
  private volatile boolean closed;

  private RiakWriter(RiakJavaClient client, String bucket) {
    this.client = client;
    this.bucket = bucket;
    this.thread = new Thread(this::write, bucket);
  }

  /**
   * Starts a writer with a bucket of its own.
   *
   * @param replicas the {@code n_val} of the bucket
   */
  static RiakWriter begin(RiakJavaClient client, int replicas) {
    RiakWriter writer = new RiakWriter(client, "riak-" + replicas);
    client.setReplicas(writer.bucket, replicas);
    writer.thread.start();
    return writer;
  }

  /** Waits for more acknowledged writes. */
  void awaitMore(int count) {
    int enough = acknowledged.size() + count;
    Waiting.that(bucket + " gets " + count + " more writes acknowledged")
        .untilAsserted(
            () -> assertThat(acknowledged.size()).as("%s", failures).isGreaterThan(enough));
  }

  /** The requests that have failed so far, and the reads without their value. */
  List<String> failures() {
    return List.copyOf(failures);
  }

  /** Asserts that the client lists, finds and reads each acknowledged write. */
  void assertNoWriteIsLost() {
    assertThat(client.keys(bucket)).doesNotHaveDuplicates().containsAll(acknowledged);
    assertThat(client.keysWithText(bucket, "key-", "key-:"))
        .isSorted()
        .doesNotHaveDuplicates()
        .containsAll(acknowledged);
    for (String key : acknowledged) assertThat(client.get(bucket, key)).containsExactly(key);
  }

  private void write() {
    for (int number = 0; !closed; number++) {
      String key = "key-" + number;
      try {
        client.put(bucket, key, key);
        acknowledged.add(key);
        String earlier = acknowledged.get(acknowledged.size() / 2);
        List<String> values = client.get(bucket, earlier);
        if (!values.equals(List.of(earlier))) failures.add(earlier + " has the values " + values);
      } catch (IllegalStateException e) {
        failures.add(key + ": " + e.getMessage());
      }
      LockSupport.parkNanos(INTERVAL_NANOS);
    }
  }

  /** Stops the writer after its request in flight. */
  @Override
  public void close() {
    closed = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
