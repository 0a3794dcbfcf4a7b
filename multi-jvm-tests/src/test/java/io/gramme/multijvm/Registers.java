package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A workload of counters. Each register has one writer, which reads it and writes the next number.
 * No read may return less than the last number that was acknowledged before the read. This holds
 * during membership changes, because R+W&gt;N and the bucket allows no fallbacks.
 *
 * <p>The workload also writes orders under new keys, in a bucket that allows fallbacks. No
 * acknowledged order may be lost. Each request can use two nodes. If both reject it, the test
 * fails.
 */
final class Registers implements AutoCloseable {

  /** The R and W of all requests. */
  private static final int QUORUM = 2;

  private static final int TIMEOUT_MILLIS = 5_000;
  private static final int COUNT = 60;
  private static final int WRITERS = 2;
  private static final int READERS = 2;

  /** The interval between two requests of a thread. The threads compete with starting nodes. */
  private static final long INTERVAL_NANOS =
      TimeUnit.MILLISECONDS.toNanos(LongForm.IS_ON ? 10 : 30);

  private static final int MIN_VALUE_CHARS = 1024;
  private static final String PADDING = "\n" + " ".repeat(MIN_VALUE_CHARS);

  private final String name;
  private final AtomicLongArray acknowledged = new AtomicLongArray(COUNT);
  private final AcknowledgedWrites orders = new AcknowledgedWrites();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger retried = new AtomicInteger();
  private final List<Thread> threads = new ArrayList<>();
  private volatile List<NodeProcess> nodes;
  private volatile boolean closed;

  /**
   * Starts the workload.
   *
   * @param name the prefix of its buckets, whose properties it sets
   * @param nodes the nodes that receive requests
   */
  static Registers begin(String name, List<NodeProcess> nodes) {
    Registers registers = new Registers(name, nodes);
    nodes
        .get(0)
        .client()
        .putProperties(registers.bucket(), "{\"allow_mult\":true,\"gramme_strict_quorum\":true}");
    for (NodeProcess node : nodes)
      Waiting.that(node + " has the properties of the registers' bucket")
          .until(() -> registers.isStrict(node));
    registers.threads.forEach(Thread::start);
    return registers;
  }

  private Registers(String name, List<NodeProcess> nodes) {
    this.name = name;
    this.nodes = List.copyOf(nodes);
    for (int i = 0; i < WRITERS; i++) {
      int writer = i;
      threads.add(new Thread(() -> write(writer), name + "-writer-" + i));
    }
    for (int i = 0; i < READERS; i++) threads.add(new Thread(this::read, name + "-reader-" + i));
    threads.add(new Thread(this::order, name + "-orders"));
  }

  private String bucket() {
    return name + "-registers";
  }

  /** Whether a node applies the strict quorum of the registers' bucket. */
  boolean isStrict(NodeProcess node) {
    return Boolean.TRUE.equals(node.client().properties(bucket()).get("gramme_strict_quorum"));
  }

  /** Changes the nodes that receive requests. */
  void ask(List<NodeProcess> newNodes) {
    nodes = List.copyOf(newNodes);
  }

  /** Waits for more requests. */
  void awaitMore(int count) {
    int enough = requests.get() + count;
    awaitWithoutFailure(
        name + " sends " + count + " more requests", () -> requests.get() >= enough);
  }

  /** Waits until a condition holds, and asserts that no request has failed. */
  void awaitWithoutFailure(String what, Waiting.Condition condition) {
    Waiting.that(what + ", or a request fails")
        .until(() -> !failures.isEmpty() || condition.holds());
    assertThat(failures).isEmpty();
  }

  /** Stops the workload, and checks all acknowledged writes at the current members. */
  void closeAndCheck(Jvms jvms) {
    close();
    System.out.printf(
        "[%s] %d requests, %d of them repeated at a second node%n",
        name, requests.get(), retried.get());
    assertThat(failures).isEmpty();
    Replicas replicas = new Replicas(jvms.all());
    List<ObjectPath> paths = paths();
    replicas.awaitEqual(paths);
    replicas.awaitOnlyOnPrimaries(paths);
    // Not before, because a read repairs stale replicas.
    for (NodeProcess node : jvms.all())
      assertThat(missingFor(node.client())).as("missing at %s", node).isEmpty();
  }

  private List<ObjectPath> paths() {
    List<ObjectPath> all = new ArrayList<>(orders.paths());
    for (int i = 0; i < COUNT; i++) if (acknowledged.get(i) > 0) all.add(register(i));
    return all;
  }

  /** Describes the acknowledged writes that a node does not return. */
  private List<String> missingFor(StoreClient node) {
    List<String> missing = new ArrayList<>(orders.missingFor(node, QUORUM));
    for (int i = 0; i < COUNT; i++) {
      ObjectPath requests = withOptions(register(i), "r");
      NodeResponse found = StoreClient.retrying(() -> node.get(requests));
      if (numberIn(found) < acknowledged.get(i)) missing.add(requests.key() + ": " + found);
    }
    return missing;
  }

  private void write(int writer) {
    while (!closed)
      for (int i = writer; i < COUNT && !closed; i += WRITERS) {
        int register = i;
        readRegister(register).ifPresent(seen -> write(register, seen));
        LockSupport.parkNanos(INTERVAL_NANOS);
      }
  }

  private void write(int register, NodeResponse seen) {
    long next = Math.max(numberIn(seen), acknowledged.get(register)) + 1;
    ObjectPath path = withOptions(register(register), "w");
    String value = next + PADDING;
    requestAtTwoNodes(
            "write of " + next + " to " + path.key(),
            node ->
                seen.context().isEmpty()
                    ? node.put(path, value)
                    : node.put(path, value, seen.context()),
            NodeResponse::isAcknowledged)
        .ifPresent(response -> acknowledged.set(register, next));
  }

  private void read() {
    while (!closed) {
      readRegister(ThreadLocalRandom.current().nextInt(COUNT));
      LockSupport.parkNanos(INTERVAL_NANOS);
    }
  }

  /** Reads a register, and reports a failure if the result is stale. */
  private Optional<NodeResponse> readRegister(int register) {
    ObjectPath path = withOptions(register(register), "r");
    long min = acknowledged.get(register);
    Optional<NodeResponse> response =
        requestAtTwoNodes(
            "read of " + path.key(),
            node -> node.get(path),
            found -> found.status() == 200 || found.status() == 300 || found.status() == 404);
    response
        .filter(found -> numberIn(found) < min)
        .ifPresent(
            found -> addFailure("stale: " + path.key() + " was at least " + min, found.status()));
    return response;
  }

  private void order() {
    for (int i = 0; !closed; i++) {
      String order = "order-" + i;
      ObjectPath path = ObjectPath.plain(name + "-orders", order);
      requestAtTwoNodes(
              order,
              node -> node.put(withOptions(path, "w"), order + PADDING),
              NodeResponse::isAcknowledged)
          .ifPresent(response -> orders.acknowledged(path, order));
      LockSupport.parkNanos(INTERVAL_NANOS);
    }
  }

  private Optional<NodeResponse> requestAtTwoNodes(
      String what, Function<StoreClient, NodeResponse> request, Predicate<NodeResponse> isServed) {
    requests.incrementAndGet();
    List<NodeProcess> among = nodes;
    int first = ThreadLocalRandom.current().nextInt(among.size());
    StringBuilder results = new StringBuilder();
    for (int i = 0; i < 2; i++) {
      NodeProcess node = among.get((first + i) % among.size());
      try {
        NodeResponse response = request.apply(node.client());
        if (isServed.test(response)) return Optional.of(response);
        results.append(" ").append(node.id()).append(": ").append(response.status());
        results.append(" ").append(response.body().strip()).append(";");
      } catch (UncheckedIOException e) {
        results.append(" ").append(node.id()).append(": ").append(e.getMessage()).append(";");
      }
      if (i == 0) retried.incrementAndGet();
    }
    addFailure("refused: " + what, results);
    return Optional.empty();
  }

  private void addFailure(String what, Object found) {
    failures.add(what + ", but the result is " + found);
  }

  /** The greatest number among the siblings; 0 if there is no value. */
  private static long numberIn(NodeResponse response) {
    return response.values().stream()
        .map(value -> Long.valueOf(value.strip()))
        .max(Comparator.naturalOrder())
        .orElse(0L);
  }

  private ObjectPath register(int number) {
    return ObjectPath.plain(bucket(), "register-" + number);
  }

  private static ObjectPath withOptions(ObjectPath path, String quorum) {
    return path.with(quorum, QUORUM).with("timeout", TIMEOUT_MILLIS);
  }

  /** Stops all clients after their requests in flight. */
  @Override
  public void close() {
    closed = true;
    try {
      for (Thread thread : threads) thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
