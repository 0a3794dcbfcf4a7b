package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Four clients that add 1 to the count in a consistent key, each with a read and a conditional
 * write. An addition ends when it is acknowledged, or when its outcome is unknown.
 */
final class Additions implements AutoCloseable {

  static final int CLIENTS = 4;

  private static final long PAUSE_MILLIS = 50;

  private record Acknowledged(long count, long revision) {}

  private final ObjectPath path;
  private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
  private final Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
  private final AtomicInteger unknown = new AtomicInteger();

  /** Creates the count with the value 0. */
  Additions(ObjectPath path, StoreClient node) {
    this.path = path.with("timeout", 5_000);
    Waiting.that("the count exists").until(() -> node.put(path, "0").isAcknowledged());
  }

  /**
   * Lets each client add a number of times, and runs a fault meanwhile.
   *
   * @param nodes the nodes to ask; a client continues at the next one after a failure
   */
  void during(int times, List<NodeProcess> nodes, Runnable fault) {
    int before = acknowledged.size();
    List<StoreClient> clients = nodes.stream().map(NodeProcess::client).toList();
    List<Future<?>> running = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      Client client = new Client(clients, i);
      running.add(threads.submit(() -> client.add(times)));
    }
    Waiting.that("the additions begin").until(() -> acknowledged.size() > before);
    fault.run();
    for (Future<?> client : running) {
      Waiting.that("a client ends its additions").until(client::isDone);
      assertThat(client).succeedsWithin(Duration.ZERO);
    }
  }

  /** Each acknowledged addition counts once, and each unknown one at most once. */
  void assertCountedAt(StoreClient node, int additions) {
    List<Acknowledged> all = new ArrayList<>(acknowledged);
    all.sort(Comparator.comparing(Acknowledged::count));
    assertThat(all.size() + unknown.get()).isEqualTo(additions);
    assertThat(all.size()).as("acknowledged additions").isGreaterThan(additions / 2);
    assertThat(all.stream().map(Acknowledged::count)).doesNotHaveDuplicates();
    assertThat(all.stream().map(Acknowledged::revision)).isSorted().doesNotHaveDuplicates();
    NodeResponse read = StoreClient.retrying(() -> node.get(path));
    assertThat(Integer.parseInt(read.body())).isBetween(all.size(), additions);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  private final class Client {

    private final List<StoreClient> nodes;
    private int turn;

    Client(List<StoreClient> nodes, int turn) {
      this.nodes = nodes;
      this.turn = turn;
    }

    Void add(int times) throws InterruptedException {
      for (int left = times; left > 0; ) if (tryToAdd()) left--;
      return null;
    }

    /** Whether the attempt may have changed the count. */
    private boolean tryToAdd() throws InterruptedException {
      StoreClient node = nodes.get(turn % nodes.size());
      NodeResponse read;
      try {
        read = node.get(path);
      } catch (UncheckedIOException e) {
        return failed(false);
      }
      if (read.status() == 503) return failed(false);
      assertThat(read.status()).as("%s", read).isEqualTo(200);
      return write(node, ConditionalClient.revision(read), Long.parseLong(read.body()) + 1);
    }

    private boolean write(StoreClient node, long revision, long count) throws InterruptedException {
      NodeResponse written;
      try {
        written = new ConditionalClient(node).replace(path, revision, Long.toString(count));
      } catch (UncheckedIOException e) {
        return failed(true);
      }
      if (written.status() == 412) return false;
      if (written.status() == 503) return failed(!ConditionalClient.asksForRetry(written));
      assertThat(written.status()).as("%s", written).isEqualTo(204);
      acknowledged.add(new Acknowledged(count, ConditionalClient.revision(written)));
      return true;
    }

    /** The pause leaves the processors to a node that starts. */
    private boolean failed(boolean isUnknown) throws InterruptedException {
      if (isUnknown) unknown.incrementAndGet();
      turn++;
      Thread.sleep(PAUSE_MILLIS);
      return isUnknown;
    }
  }
}
