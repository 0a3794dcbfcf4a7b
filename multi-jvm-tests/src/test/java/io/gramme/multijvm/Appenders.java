package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** Clients that append their own numbers to one key of an ordinary bucket, by {@code If-Match}. */
final class Appenders implements AutoCloseable {

  private static final int CLIENTS = 16;
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final ObjectPath path;
  private final List<StoreClient> nodes;
  private final List<Repetition> clients = new ArrayList<>();
  private final AtomicInteger lastNumber = new AtomicInteger();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<String> unknown = ConcurrentHashMap.newKeySet();

  /** Creates the key, and starts the clients. Each attempt goes to any of the nodes. */
  Appenders(ObjectPath path, List<StoreClient> nodes) {
    this.path = path.with("timeout", 2_000);
    this.nodes = nodes;
    assertThat(nodes.get(0).put(path.with("w", "all"), "0").status()).isEqualTo(204);
    acknowledged.add("0");
    for (int i = 0; i < CLIENTS; i++) clients.add(new Repetition(this::attempt));
  }

  private Duration attempt() {
    StoreClient node = nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()));
    try {
      NodeResponse read = node.get(path);
      if (read.status() == 200) append(node, read);
    } catch (UncheckedIOException down) {
      return PAUSE.multipliedBy(4);
    }
    return PAUSE;
  }

  private void append(StoreClient node, NodeResponse read) {
    String number = Integer.toString(lastNumber.incrementAndGet());
    unknown.add(number);
    NodeResponse response =
        node.send(
            node.request(path.path())
                .header("Content-Type", "text/plain")
                .header("If-Match", read.header("ETag"))
                .PUT(BodyPublishers.ofString(read.body() + "\n" + number)));
    if (response.isAcknowledged()) acknowledged.add(number);
    if (response.status() != 503 || ConditionalClient.asksForRetry(response))
      unknown.remove(number);
  }

  /** Waits until the clients have appended some more numbers. */
  void awaitMore(String when) {
    int goal = acknowledged.size() + CLIENTS;
    Waiting.that("clients append " + when).until(() -> acknowledged.size() >= goal);
  }

  /** Each acknowledged number is there once, and none whose response said that nothing changed. */
  void assertExactAt(StoreClient node) {
    NodeResponse read = StoreClient.retrying(() -> node.get(path.with("r", "all")));
    List<String> numbers = read.body().lines().toList();
    assertThat(numbers).doesNotHaveDuplicates().containsAll(acknowledged);
    assertThat(numbers).allMatch(it -> acknowledged.contains(it) || unknown.contains(it));
    assertThat(lastNumber.get()).as("attempts").isGreaterThan(numbers.size() + unknown.size());
  }

  @Override
  public void close() {
    clients.forEach(Repetition::close);
  }
}
