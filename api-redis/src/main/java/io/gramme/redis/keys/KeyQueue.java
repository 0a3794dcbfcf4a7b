package io.gramme.redis.keys;

import com.google.common.collect.Lists;
import io.gramme.api.access.Requester;
import io.gramme.api.limits.SharedLimit;
import io.gramme.redis.change.Batch;
import io.gramme.redis.change.Task;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The tasks that wait for one key at this node, in the order of their arrival. Not thread-safe.
 *
 * @param <T> what receives the replies of a task
 */
final class KeyQueue<T> {

  static final int MAX_WAITING = 2_048;
  static final Duration MAX_WAIT = Duration.ofSeconds(10);

  /**
   * A task in the queue.
   *
   * @param sinceNanos its arrival, as {@link System#nanoTime}
   */
  record Waiting<T>(Task task, Requester client, long sinceNanos, T replyTo) {}

  /** The tasks that leave the queue: those that run now, and those that have waited too long. */
  record Taken<T>(List<Waiting<T>> batch, List<Waiting<T>> overdue) {}

  private final Deque<Waiting<T>> waiting = new ArrayDeque<>(1);
  private final SharedLimit places = new SharedLimit(MAX_WAITING);

  /** The tasks of the last batch, which can return. */
  private int running;

  /** Whether a further task leaves half of the room to those that have a place at a connection. */
  boolean isJoinable() {
    return waiting.size() + running < MAX_WAITING / 2;
  }

  /** Returns false, and adds nothing, if the client has no room. */
  boolean offer(Waiting<T> next) {
    return places.tryAdd(next.client(), 1) && waiting.add(next);
  }

  /** Returns the tasks that a batch has not run to the head of the queue. */
  void putBack(List<Waiting<T>> left) {
    for (Waiting<T> each : Lists.reverse(left)) {
      places.add(each.client(), 1);
      waiting.addFirst(each);
    }
  }

  /** Removes the next batch. It is empty only if the queue is empty afterwards. */
  Taken<T> take(long nowNanos) {
    Taken<T> taken = new Taken<>(new ArrayList<>(), new ArrayList<>());
    long bytes = 0;
    while (!waiting.isEmpty()) {
      Waiting<T> next = waiting.peek();
      boolean isOverdue = nowNanos - next.sinceNanos() > MAX_WAIT.toNanos();
      if (!isOverdue) bytes += next.task().bytes();
      if (bytes > Batch.SHARED_BYTES && !taken.batch().isEmpty()) break;
      places.remove(waiting.remove().client(), 1);
      (isOverdue ? taken.overdue() : taken.batch()).add(next);
    }
    running = taken.batch().size();
    return taken;
  }
}
