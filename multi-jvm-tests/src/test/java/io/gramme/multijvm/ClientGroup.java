package io.gramme.multijvm;

import io.gramme.multijvm.Carts.Cart;
import io.gramme.multijvm.RequestLog.Entry;
import io.gramme.multijvm.RequestLog.Outcome;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Clients with the same options, one thread per node. They add items to shared carts, with and
 * without a read, and write orders under new keys.
 */
final class ClientGroup implements AutoCloseable {

  /**
   * The options of all requests of a group.
   *
   * @param readQuorum the R of each read
   * @param writeQuorum the W of each write
   * @param timeoutMillis the timeout of each request
   */
  record RequestOptions(Object readQuorum, Object writeQuorum, int timeoutMillis) {}

  /** The interval between two requests of a thread. The purpose is not a load test. */
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(8);

  private final String name;
  private final Workload workload;
  private final RequestOptions options;
  private final List<StoreClient> nodes;
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean closed;

  /**
   * @param nodes the first node of each thread; after a failure, a thread uses the next one
   */
  ClientGroup(String name, Workload workload, RequestOptions options, List<StoreClient> nodes) {
    this.name = name;
    this.workload = workload;
    this.options = options;
    this.nodes = List.copyOf(nodes);
    for (int i = 0; i < nodes.size(); i++) {
      Client client = new Client(name.replace(' ', '-') + "-" + i, i);
      threads.add(new Thread(client::run, client.name));
    }
  }

  /** Starts the threads. */
  void open() {
    threads.forEach(Thread::start);
  }

  String name() {
    return name;
  }

  RequestOptions options() {
    return options;
  }

  /** Stops the threads after their requests in flight. */
  @Override
  public void close() {
    closed = true;
    try {
      for (Thread thread : threads) thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The requests of one thread. */
  private final class Client {

    private final String name;
    private int node;
    private int items;

    Client(String name, int node) {
      this.name = name;
      this.node = node;
    }

    void run() {
      while (!closed) {
        String item = name + "-" + items++;
        if (items % 4 == 0) order(item);
        else if (items % 4 == 1) addWithoutReading(item);
        else add(item);
        LockSupport.parkNanos(INTERVAL_NANOS);
      }
    }

    private void order(String item) {
      ObjectPath path = ObjectPath.plain(workload.name() + "-orders", item);
      write(path, item, asked -> nodes.get(node).put(asked, item));
    }

    /** Adds an item without a read, which creates a sibling. */
    private void addWithoutReading(String item) {
      write(workload.carts().any().path(), item, asked -> nodes.get(node).put(asked, item));
    }

    /** Adds an item to all that were read, which resolves siblings. */
    private void add(String item) {
      Cart cart = workload.carts().any();
      ObjectPath asked =
          cart.path().with("r", options.readQuorum()).with("timeout", options.timeoutMillis());
      List<NodeResponse> found = new ArrayList<>();
      ask(
          ClientGroup.this.name + " reads",
          () -> nodes.get(node).get(asked),
          response -> response.status() != 503,
          found::add);
      if (found.isEmpty()) return;
      Set<String> all = new TreeSet<>(found.get(0).lines());
      workload.carts().seen(cart, all.size());
      all.add(item);
      String value = String.join("\n", all);
      String context = found.get(0).context();
      write(
          cart.path(),
          item,
          path ->
              context.isEmpty()
                  ? nodes.get(node).put(path, value)
                  : nodes.get(node).put(path, value, context));
    }

    private void write(ObjectPath path, String item, Function<ObjectPath, NodeResponse> put) {
      ObjectPath asked =
          path.with("w", options.writeQuorum()).with("timeout", options.timeoutMillis());
      ask(
          ClientGroup.this.name,
          () -> put.apply(asked),
          NodeResponse::isAcknowledged,
          response -> workload.history().acknowledged(path, item));
    }

    private void ask(
        String group,
        Supplier<NodeResponse> request,
        Predicate<NodeResponse> isServed,
        Consumer<NodeResponse> then) {
      long began = System.nanoTime();
      Outcome outcome = Outcome.UNANSWERED;
      String what = "";
      try {
        NodeResponse response = request.get();
        outcome = isServed.test(response) ? Outcome.SERVED : Outcome.REFUSED;
        if (outcome == Outcome.SERVED) then.accept(response);
        else what = response.status() + " " + response.body().strip();
      } catch (UncheckedIOException e) {
        // The write was not acknowledged, so it may be missing. Another node may be available.
        node = (node + 1) % nodes.size();
        what = e.getMessage();
      }
      long took = System.nanoTime() - began;
      workload.requestLog().add(new Entry(group, began, took, outcome, name + ": " + what));
    }
  }
}
