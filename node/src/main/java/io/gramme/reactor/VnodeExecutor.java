package io.gramme.reactor;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.ForkJoinExecutorConfigurator;
import org.apache.pekko.dispatch.Mailbox;
import org.apache.pekko.dispatch.NodeMessageQueue;
import scala.concurrent.ExecutionContext;

/**
 * Configures a dispatcher whose actors may wait for the disk: {@code executor =
 * "io.gramme.reactor.VnodeExecutor"}. It runs them as {@link DiskTasks}, with the pool of its block
 * {@code fork-join-executor}. A turn that does not begin with a {@link ShortCommand} always uses
 * the pool. So do all others if the operating system does not report reads from disks.
 */
public final class VnodeExecutor extends ExecutorServiceConfigurator {

  /** One tick of the scheduler, whose thread wakes anyway. */
  private static final Duration CHECK_EVERY = Duration.ofMillis(25);

  private final ForkJoinExecutorConfigurator pools;
  private final Scheduler scheduler;

  /** Called by Pekko. */
  public VnodeExecutor(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    pools = new ForkJoinExecutorConfigurator(config.getConfig("fork-join-executor"), prerequisites);
    scheduler = prerequisites.scheduler();
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    ExecutorServiceFactory pool = pools.createExecutorServiceFactory(id, threads);
    return DiskReads.areReported() ? () -> checked(pool.createExecutorService()) : pool;
  }

  /** See {@link DiskTasks#afterQueuedTasks}. */
  public static Optional<Executor> afterQueuedTasks() {
    return DiskTasks.afterQueuedTasks();
  }

  private ExecutorService checked(ExecutorService pool) {
    DiskTasks tasks =
        new DiskTasks(pool, VnodeExecutor::isShort, DiskReads::bytes, System::nanoTime);
    try {
      // The check runs on the thread of the scheduler, because all others may be blocked.
      Cancellable checks =
          scheduler.scheduleAtFixedRate(
              CHECK_EVERY, CHECK_EVERY, tasks::check, ExecutionContext.fromExecutor(Runnable::run));
      tasks.whenShutDown().thenRun(checks::cancel);
      return tasks;
    } catch (IllegalStateException systemHasEnded) {
      return pool;
    }
  }

  /** The caller has just scheduled the mailbox, so no thread takes its first message now. */
  private static boolean isShort(Runnable task) {
    if (!(task instanceof Mailbox mailbox
        && mailbox.messageQueue() instanceof NodeMessageQueue queue)) return false;
    Envelope first = queue.peek();
    return first != null && first.message() instanceof ShortCommand;
  }
}
