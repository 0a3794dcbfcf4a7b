package io.gramme.replica.vnode;

import io.gramme.core.model.Blob;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the scans of queries and lists on a few threads of their own, so that no read or write of a
 * key waits behind one. Buckets take turns, so a scan waits for one scan of each other bucket. No
 * scan waits for the result of another. Thread-safe.
 */
final class ScanThreads implements Vnode.Scans, AutoCloseable {

  /** The requests in flight of all pages that one node admits: 64 times 128. */
  static final int MAX_WAITING_PER_BUCKET = 8_192;

  /** A bucket at its limit leaves room for the others. */
  static final int MAX_WAITING = 2 * MAX_WAITING_PER_BUCKET;

  /** RE2/J can recurse once for each instruction of an expression. */
  private static final long STACK_BYTES = 4 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(ScanThreads.class);

  private record Subject(String type, Blob bucket) {}

  private record Scan(Runnable task, int places) {}

  /** The waiting scans of one bucket, and the sum of their places. */
  private static final class Turns {
    final Queue<Scan> scans = new ArrayDeque<>();
    int size;
  }

  private final ThreadPoolExecutor threads;

  /** In the order of the turns. No queue is empty, and the threads have one task for each scan. */
  private final Map<Subject, Turns> waiting = new LinkedHashMap<>();

  private int size;

  ScanThreads(int count) {
    threads =
        new ThreadPoolExecutor(
            count, count, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), ScanThreads::thread);
    threads.allowCoreThreadTimeOut(true);
  }

  /** Scans use at most half of the cores, and at least one. */
  static ScanThreads forThisMachine() {
    return new ScanThreads(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
  }

  private static Thread thread(Runnable task) {
    Thread thread = new Thread(null, task, "scan", STACK_BYTES);
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public boolean offer(String type, Blob bucket, Runnable scan) {
    return offer(type, bucket, 1, scan);
  }

  /** The same for a scan that takes several places of the queue. */
  synchronized boolean offer(String type, Blob bucket, int places, Runnable scan) {
    if (size + places > MAX_WAITING || threads.isShutdown()) return false;
    Subject subject = new Subject(type, bucket);
    Turns turns = waiting.containsKey(subject) ? waiting.get(subject) : new Turns();
    if (turns.size + places > MAX_WAITING_PER_BUCKET) return false;
    waiting.put(subject, turns);
    turns.scans.add(new Scan(scan, places));
    turns.size += places;
    size += places;
    threads.execute(this::runNext);
    return true;
  }

  private void runNext() {
    try {
      takeNext().run();
    } catch (RuntimeException e) {
      LOG.error("A scan failed. Its sender asks another replica", e);
    }
  }

  private synchronized Runnable takeNext() {
    Subject first = waiting.keySet().iterator().next();
    Turns turns = waiting.remove(first);
    Scan next = turns.scans.remove();
    if (!turns.scans.isEmpty()) waiting.put(first, turns);
    turns.size -= next.places();
    size -= next.places();
    return next.task();
  }

  /** Drops the waiting scans. A running one ends without an interrupt, which could close files. */
  @Override
  public synchronized void close() {
    threads.getQueue().clear();
    threads.shutdown();
  }
}
