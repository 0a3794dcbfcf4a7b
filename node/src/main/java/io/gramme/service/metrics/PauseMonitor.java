package io.gramme.service.metrics;

import com.sun.management.GarbageCollectionNotificationInfo;
import com.sun.management.GcInfo;
import io.gramme.platform.stats.Delays;
import io.gramme.platform.stats.NodeStats;
import io.gramme.platform.stats.Wait;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;

/**
 * Records the periods in which the garbage collector or the machine stops the threads of this
 * process. A thread sleeps for short times: if it wakes up late, so do the others.
 *
 * <p>Only slow requests need these periods, so the thread sleeps longer on a node without requests.
 */
public final class PauseMonitor implements AutoCloseable {

  private final NodeStats stats;
  private final Delays delays;
  private final NotificationListener listener = this::onNotification;
  private final Thread thread;
  private volatile boolean isClosed;

  private PauseMonitor(NodeStats stats) {
    this.stats = stats;
    this.delays = stats.slow().delays();
    thread = new Thread(this::run, "pause-monitor");
    thread.setDaemon(true);
  }

  /** Starts to record. */
  public static PauseMonitor start(NodeStats stats) {
    PauseMonitor monitor = new PauseMonitor(stats);
    for (GarbageCollectorMXBean each : ManagementFactory.getGarbageCollectorMXBeans()) {
      if (pausesThreads(each) && each instanceof NotificationEmitter emitter)
        emitter.addNotificationListener(monitor.listener, notification -> true, "");
    }
    monitor.thread.start();
    return monitor;
  }

  /** Concurrent collectors report their cycles, in which the threads run, beside their pauses. */
  private static boolean pausesThreads(GarbageCollectorMXBean collector) {
    return !collector.getName().contains("Cycles") && !collector.getName().contains("Concurrent");
  }

  private void onNotification(Notification notification, Object unused) {
    if (!notification
        .getType()
        .equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) return;
    GcInfo info =
        GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData())
            .getGcInfo();
    long upMillis = ManagementFactory.getRuntimeMXBean().getUptime();
    long startNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(upMillis);
    delays.record(
        Wait.COLLECTOR,
        startNanos + TimeUnit.MILLISECONDS.toNanos(info.getStartTime()),
        startNanos + TimeUnit.MILLISECONDS.toNanos(info.getEndTime()));
  }

  private void run() {
    MonitorSleep sleeps = new MonitorSleep();
    while (!isClosed) {
      Duration sleep =
          sleeps.next(stats.reads().total() + stats.writes().total() + stats.keyRequestsInFlight());
      long dueNanos = System.nanoTime() + sleep.toNanos();
      try {
        Thread.sleep(sleep.toMillis());
      } catch (InterruptedException e) {
        return;
      }
      delays.record(Wait.SCHEDULER, dueNanos, System.nanoTime());
    }
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
    for (GarbageCollectorMXBean each : ManagementFactory.getGarbageCollectorMXBeans()) {
      try {
        if (pausesThreads(each) && each instanceof NotificationEmitter emitter)
          emitter.removeNotificationListener(listener);
      } catch (ListenerNotFoundException e) {
        throw new IllegalStateException(each.getName(), e);
      }
    }
  }
}
