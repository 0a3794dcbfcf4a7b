package io.gramme.cli.copy.records;

import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs a bounded number of tasks at once, and passes on their results in the order of the tasks.
 * One thread submits the tasks, and receives the results and the first failure.
 */
public final class OrderedWork<T> implements AutoCloseable {

  private static final int THREADS = 8;

  private final ExecutorService threads = newThreads();
  private final Deque<Future<T>> running = new ArrayDeque<>();
  private final Consumer<T> receiver;

  public OrderedWork(Consumer<T> receiver) {
    this.receiver = receiver;
  }

  /** Starts a task. It first passes on finished results, and waits while all threads are in use. */
  public void submit(Supplier<T> task) {
    submit(task, THREADS);
  }

  /** The same, with at most this number of tasks at once. */
  public void submit(Supplier<T> task, int limit) {
    while (running.size() >= Math.min(limit, THREADS)
        || !running.isEmpty() && running.peek().isDone()) passOn();
    running.add(threads.submit(task::get));
  }

  /** Waits for all tasks, and passes on their results. */
  public void finish() {
    while (!running.isEmpty()) passOn();
  }

  /** After a failure, the first task stays a failed one, so no later result overtakes it. */
  private void passOn() {
    try {
      receiver.accept(running.element().get());
      running.remove();
    } catch (RuntimeException e) {
      running.push(CompletableFuture.failedFuture(e));
      throw e;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) throw failure;
      throw (Error) e.getCause();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoppedException(Exit.REFUSED, "The command was interrupted.");
    }
  }

  /** Abandons the tasks that still run. */
  @Override
  public void close() {
    threads.shutdownNow();
  }

  /** Threads for as many requests as a command sends at once. */
  static ExecutorService newThreads() {
    return Executors.newFixedThreadPool(THREADS, OrderedWork::thread);
  }

  private static Thread thread(Runnable task) {
    Thread thread = new Thread(task, "records");
    thread.setDaemon(true);
    return thread;
  }
}
