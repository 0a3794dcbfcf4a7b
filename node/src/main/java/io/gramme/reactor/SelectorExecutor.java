package io.gramme.reactor;

import com.typesafe.config.Config;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.TaskInvocation;
import org.apache.pekko.util.SerializedSuspendableExecutionContext;

/**
 * Configures the {@link Reactor} to poll Pekko's sockets. The dispatcher of {@code
 * pekko.io.tcp.selector-dispatcher} has {@code executor = "io.gramme.reactor.SelectorExecutor"}.
 *
 * <p>Pekko gives the work of a selector to an executor as one task. This task is also a queue: of
 * changes to selection keys, and of one call of select, which adds itself again when it ends. Pekko
 * turns off each key that is ready, and its actor turns it on again. In the order of the queue, the
 * next select comes between them and tells the kernel both changes. Here all changes come first, so
 * that they cancel each other.
 */
public final class SelectorExecutor extends ExecutorServiceConfigurator {

  /** Called by Pekko. */
  public SelectorExecutor(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    return ReactorExecutor::new;
  }

  /**
   * Only the thread that polls takes tasks from the queue.
   *
   * @param submitted the task that Pekko has submitted for the queue
   * @param select the task of the queue that selects
   */
  private record SelectorPoller(Reactor reactor, TaskInvocation submitted, Runnable select)
      implements Reactor.SocketPoller {

    /** A task that closes a channel adds another, which must follow the next select. */
    @Override
    public void prepare() {
      SerializedSuspendableExecutionContext queue = queueOf(submitted);
      for (int left = queue.count(); left > 0; left--) {
        Runnable task = queue.poll();
        if (task != null && task != select) task.run();
      }
    }

    @Override
    public void poll() {
      select.run();
      // Only a closed selector leaves no task. Pekko then submits the queue again for later ones.
      if (queueOf(submitted).isEmpty()) submitted.run();
      else reactor.watch(this);
    }
  }

  private static SerializedSuspendableExecutionContext queueOf(TaskInvocation submitted) {
    return (SerializedSuspendableExecutionContext) submitted.runnable();
  }

  /** Has no threads, so a shutdown has nothing to do. */
  private static final class ReactorExecutor extends AbstractExecutorService {

    private volatile SelectorPoller poller;

    /**
     * The first call is by the actor that opens the selector, on a thread of the reactor. The queue
     * then contains only the select.
     */
    @Override
    public void execute(Runnable task) {
      TaskInvocation submitted = (TaskInvocation) task;
      SelectorPoller before = poller;
      poller =
          before == null
              ? new SelectorPoller(
                  Reactor.current().orElseThrow(), submitted, queueOf(submitted).peek())
              : new SelectorPoller(before.reactor(), submitted, before.select());
      poller.reactor().watch(poller);
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return false;
    }

    @Override
    public boolean isTerminated() {
      return true;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return true;
    }
  }
}
