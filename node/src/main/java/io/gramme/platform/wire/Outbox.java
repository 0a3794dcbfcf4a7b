package io.gramme.platform.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Collects the messages for one recipient, and sends those of one moment as a batch. The transport
 * takes several times longer for a frame than for the bytes of a small message.
 *
 * <p>No message waits for another. The first one starts a task, and the batch contains those that
 * arrive before the executor runs it. Messages keep their order. Thread-safe.
 *
 * @param <M> the messages
 */
public final class Outbox<M> {

  /**
   * The maximum size of a batch: 16 KiB. The queue of the transport counts frames, and only larger
   * values have a limit in bytes. A batch is therefore no larger than a single frame could be.
   */
  public static final long MAX_BATCH_BYTES = 16 << 10;

  /** One task sends at most this number of messages, because other threads may continue to add. */
  private static final int MAX_MESSAGES_PER_TASK = 1_024;

  private final Executor executor;
  private final ToLongFunction<M> maxBytes;
  private final Consumer<List<M>> sender;
  private final Queue<M> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean hasTask = new AtomicBoolean();

  /**
   * @param maxBytes the size that a message does not exceed; above {@link #MAX_BATCH_BYTES} for one
   *     that must travel alone
   * @param sender sends one or more messages in a frame
   */
  public Outbox(Executor executor, ToLongFunction<M> maxBytes, Consumer<List<M>> sender) {
    this.executor = executor;
    this.maxBytes = maxBytes;
    this.sender = sender;
  }

  /** Adds a message, and returns at once. */
  public void add(M message) {
    waiting.add(message);
    startTask();
  }

  private void startTask() {
    if (!hasTask.get() && hasTask.compareAndSet(false, true)) executor.execute(this::run);
  }

  private void run() {
    try {
      sendWaiting();
    } finally {
      hasTask.set(false);
      if (!waiting.isEmpty()) startTask();
    }
  }

  private void sendWaiting() {
    List<M> batch = new ArrayList<>();
    long batchBytes = 0;
    for (int taken = 0; taken < MAX_MESSAGES_PER_TASK; taken++) {
      M message = waiting.poll();
      if (message == null) break;
      long bytes = maxBytes.applyAsLong(message);
      if (batchBytes + bytes > MAX_BATCH_BYTES && !batch.isEmpty()) {
        sender.accept(batch);
        batch = new ArrayList<>();
        batchBytes = 0;
      }
      batch.add(message);
      batchBytes += bytes;
    }
    if (!batch.isEmpty()) sender.accept(batch);
  }
}
