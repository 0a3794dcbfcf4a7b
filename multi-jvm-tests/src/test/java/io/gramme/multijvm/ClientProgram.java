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
import java.util.regex.Pattern;

/**
 * A program with the Java client and its default settings. It writes and reads new keys, and adds
 * lines to a value that all threads share. No request may fail while at least two of three nodes
 * are available.
 *
 * <p>HTTP has one exception (RFC 9112, 9.5): a node that stops closes its idle connections, and a
 * request may be on its way at that moment. The client does not repeat a write without a context
 * then. The program accepts this failure only while that node stops, and only if the write has no
 * effect: a node responds to each request that it performs.
 */
final class ClientProgram implements AutoCloseable {

  private static final int THREADS = 2;

  /** A key with siblings recognizes the repeats of its last 32 writes, and rejects earlier ones. */
  private static final int ROUNDS_PER_KEY = 30;

  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** How the client reports a connection that ends before a response, after the node's address. */
  private static final String ENDING =
      ": (org.apache.hc.core5.http.NoHttpResponseException"
          + "|java\\.\\S+Exception: (Connection reset|Broken pipe))";

  /** A write that has met the end of its connection. */
  private record Unanswered(ObjectPath path, String line) {}

  private final String name;
  private final List<NodeProcess> nodes;
  private final GrammeClient client;
  private final Bucket<String> own;
  private final Bucket<String> shared;
  private final AcknowledgedWrites acknowledged = new AcknowledgedWrites();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final AtomicInteger rounds = new AtomicInteger();
  private final List<Thread> threads = new ArrayList<>();
  private final Queue<Unanswered> unanswered = new ConcurrentLinkedQueue<>();
  private volatile boolean closed;

  private ClientProgram(String name, ClientSettings settings, List<NodeProcess> nodes) {
    this.name = name;
    this.nodes = List.copyOf(nodes);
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
            nodes.stream().map(node -> node.client().address()).toArray(String[]::new)),
        nodes);
  }

  /** Starts the program with other settings, in a ring whose nodes do not stop. */
  static ClientProgram begin(String name, ClientSettings settings) {
    return begin(name, settings, List.of());
  }

  /** The same in a ring of these nodes, which may stop. */
  static ClientProgram begin(String name, ClientSettings settings, List<NodeProcess> nodes) {
    ClientProgram program = new ClientProgram(name, settings, nodes);
    program.threads.forEach(Thread::start);
    return program;
  }

  /** Waits for more requests, and asserts that none has failed. */
  void awaitMore(int count) {
    int enough = rounds.get() + count;
    Waiting.that(name + " sends more requests")
        .until(() -> !failures.isEmpty() || rounds.get() >= enough);
    assertThat(failures).as("failed requests of the Java client").isEmpty();
  }

  /** Stops the program, and asserts that each node returns all acknowledged writes. */
  void closeAndCheck(List<NodeProcess> readers) {
    close();
    assertThat(failures).as("failed requests of the Java client").isEmpty();
    assertThat(acknowledged.size()).isPositive();
    for (NodeProcess node : readers)
      assertThat(acknowledged.missingFor(node.client(), 2)).as("missing at %s", node).isEmpty();
    StoreClient reader = readers.get(0).client();
    for (Unanswered write : unanswered) {
      NodeResponse found = StoreClient.retrying(() -> reader.get(write.path().with("r", "all")));
      assertThat(found.status()).as("%s", found).isIn(200, 300, 404);
      assertThat(found.lines())
          .as("a stopping node has performed %s without a response", write)
          .doesNotContain(write.line());
    }
  }

  private void run() {
    while (!closed) {
      int round = rounds.getAndIncrement();
      String key = "key-" + round;
      String sharedKey = "key-" + round / ROUNDS_PER_KEY;
      String line = "line-" + round;
      write(ObjectPath.plain(name, key), line, () -> own.put(key, line));
      read(key);
      write(
          ObjectPath.siblings(name, sharedKey),
          line,
          () -> shared.update(sharedKey, "", value -> union(value, line)));
      LockSupport.parkNanos(INTERVAL_NANOS);
    }
  }

  private void read(String key) {
    LocalTime begun = LocalTime.now();
    try {
      own.get(key);
    } catch (GrammeException e) {
      failures.add("read of " + key + " at " + begun + ": " + e);
    }
  }

  private void write(ObjectPath path, String line, Runnable request) {
    LocalTime begun = LocalTime.now();
    long begunNanos = System.nanoTime();
    try {
      request.run();
      acknowledged.acknowledged(path, line);
    } catch (GrammeException e) {
      if (nodes.stream().anyMatch(node -> node.wasStoppingSince(begunNanos) && isEndedBy(node, e)))
        unanswered.add(new Unanswered(path, line));
      else failures.add("write of " + line + " to " + path + " at " + begun + ": " + e);
    }
  }

  private static boolean isEndedBy(NodeProcess node, GrammeException failure) {
    return Pattern.compile(Pattern.quote(node.client().address()) + ENDING)
        .matcher(String.valueOf(failure.getMessage()))
        .find();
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
