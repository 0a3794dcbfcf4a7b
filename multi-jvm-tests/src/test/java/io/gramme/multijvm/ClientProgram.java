package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import io.gramme.client.ClientSettings;
import io.gramme.client.Codec;
import io.gramme.client.GrammeClient;
import io.gramme.client.GrammeException;
import io.gramme.client.Resolver;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A program with the Java client and its default settings. It writes and reads new keys, and adds
 * lines to a value that all threads share. No request may fail while at least two of three nodes
 * are available.
 */
final class ClientProgram implements AutoCloseable {

  private static final int THREADS = 2;

  /** A key with siblings recognizes the repeats of its last 32 writes, and rejects earlier ones. */
  private static final int ROUNDS_PER_KEY = 30;

  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final String name;
  private final GrammeClient client;
  private final Bucket<String> own;
  private final Bucket<String> shared;
  private final AcknowledgedWrites acknowledged = new AcknowledgedWrites();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final AtomicInteger rounds = new AtomicInteger();
  private final List<Thread> threads = new ArrayList<>();
  private volatile List<String> endings = List.of();
  private volatile boolean closed;

  private ClientProgram(String name, ClientSettings settings) {
    this.name = name;
    this.client = GrammeClient.connect(settings);
    this.own = client.bucket(name, Codec.text());
    this.shared =
        client
            .bucket(BucketName.of(name).inType("siblings"), Codec.text())
            .resolving(Resolver.merging(ClientProgram::union));
    for (int i = 0; i < THREADS; i++) threads.add(new Thread(this::run, name + "-" + i));
  }

  /**
   * Starts the program.
   *
   * @param name the prefix of its buckets
   * @param nodes the nodes whose addresses the client receives
   */
  static ClientProgram begin(String name, List<NodeProcess> nodes) {
    return begin(
        name,
        ClientSettings.of(
            nodes.stream().map(node -> node.client().address()).toArray(String[]::new)));
  }

  /** Starts the program with other settings. */
  static ClientProgram begin(String name, ClientSettings settings) {
    ClientProgram program = new ClientProgram(name, settings);
    program.threads.forEach(Thread::start);
    return program;
  }

  /**
   * Accepts that a stopping node of a release ends a connection without a response. It can do so
   * with a request that arrives at that moment, and the client must not repeat a blind write there.
   */
  void acceptResetsBy(NodeProcess node) {
    String address = node.client().address();
    endings =
        List.of(
            address + ": java.net.SocketException: Connection reset",
            // The JDK has another text if the client is writing at that moment.
            address + ": java.io.IOException: Connection reset by peer",
            address + ": org.apache.hc.core5.http.NoHttpResponseException");
  }

  /** Ends {@link #acceptResetsBy}, when no node of a release is left. */
  void acceptNoResets() {
    endings = List.of();
  }

  /** Waits for more requests, and asserts that none has failed. */
  void awaitMore(int count) {
    int enough = rounds.get() + count;
    Waiting.that(name + " sends more requests")
        .until(() -> !failures.isEmpty() || rounds.get() >= enough);
    assertThat(failures).as("failed requests of the Java client").isEmpty();
  }

  /** Stops the program, and asserts that each node returns all acknowledged writes. */
  void closeAndCheck(List<NodeProcess> nodes) {
    close();
    assertThat(failures).as("failed requests of the Java client").isEmpty();
    assertThat(acknowledged.size()).isPositive();
    for (NodeProcess node : nodes)
      assertThat(acknowledged.missingFor(node.client(), 2)).as("missing at %s", node).isEmpty();
  }

  private void run() {
    while (!closed) {
      int round = rounds.getAndIncrement();
      String key = "key-" + round;
      String sharedKey = "key-" + round / ROUNDS_PER_KEY;
      request(
          "put " + key,
          () -> {
            own.put(key, "line-" + round);
            acknowledged.acknowledged(ObjectPath.plain(name, key), "line-" + round);
          });
      request("get " + key, () -> own.get(key));
      request(
          "update " + sharedKey,
          () -> {
            shared.update(sharedKey, "", value -> union(value, "line-" + round));
            acknowledged.acknowledged(ObjectPath.siblings(name, sharedKey), "line-" + round);
          });
      LockSupport.parkNanos(INTERVAL_NANOS);
    }
  }

  private void request(String what, Runnable request) {
    LocalTime begun = LocalTime.now();
    try {
      request.run();
    } catch (GrammeException e) {
      boolean isAccepted = endings.stream().anyMatch(String.valueOf(e.getMessage())::contains);
      if (!isAccepted) failures.add(what + " at " + begun + ": " + e);
    }
  }

  private static String union(String some, String others) {
    TreeSet<String> lines = new TreeSet<>(some.lines().toList());
    lines.addAll(others.lines().toList());
    return String.join("\n", lines);
  }

  /** Stops the program after its requests in flight. */
  @Override
  public void close() {
    closed = true;
    try {
      for (Thread thread : threads) thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    client.close();
  }
}
