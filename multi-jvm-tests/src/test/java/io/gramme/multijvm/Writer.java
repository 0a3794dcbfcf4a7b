package io.gramme.multijvm;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A client that writes new keys to several nodes in turn, and records the acknowledged writes.
 * After a failure it uses the next node.
 */
final class Writer implements AutoCloseable {

  private final String name;
  private final List<StoreClient> nodes;
  private final Object writeQuorum;
  private final AcknowledgedWrites history = new AcknowledgedWrites();
  private final AtomicInteger attempts = new AtomicInteger();
  private final Thread thread;
  private volatile boolean closed;

  private Writer(String name, Object writeQuorum, List<StoreClient> nodes) {
    this.name = name;
    this.writeQuorum = writeQuorum;
    this.nodes = List.copyOf(nodes);
    this.thread = new Thread(this::write, name);
  }

  /**
   * Starts the writer.
   *
   * @param name the name of its bucket, which has the type {@code default}
   * @param writeQuorum the W of each write
   */
  static Writer begin(String name, Object writeQuorum, List<StoreClient> nodes) {
    Writer writer = new Writer(name, writeQuorum, nodes);
    writer.thread.start();
    return writer;
  }

  /** The acknowledged writes so far. */
  AcknowledgedWrites history() {
    return history;
  }

  /** Waits for more acknowledged writes. */
  void awaitMore(int count) {
    int enough = history.size() + count;
    Waiting.that(name + " gets " + count + " more writes acknowledged")
        .until(() -> history.size() >= enough);
  }

  private void write() {
    while (!closed) {
      int number = attempts.getAndIncrement();
      ObjectPath path = ObjectPath.plain(name, "key-" + number);
      StoreClient node = nodes.get(number % nodes.size());
      try {
        NodeResponse response =
            node.put(path.with("w", writeQuorum).with("timeout", 5_000), "v" + number);
        if (response.isAcknowledged()) history.acknowledged(path, "v" + number);
      } catch (UncheckedIOException e) {
        // The write was not acknowledged, so it may be missing.
      }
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
