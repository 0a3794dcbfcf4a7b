package io.gramme.redis.keys;

import io.gramme.api.access.Requester;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeTime;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.change.Batch;
import io.gramme.redis.change.RedisKind;
import io.gramme.redis.change.Task;
import io.gramme.redis.keys.KeyQueue.Taken;
import io.gramme.redis.keys.KeyQueue.Waiting;
import io.gramme.redis.resp.Reply;
import io.gramme.request.consensus.Decision;
import io.gramme.request.consensus.KeyOperation;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.service.data.KeyValue;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Runs the tasks of each key in their order, one {@link Batch} at a time. A batch begins after the
 * arrival of all its tasks, so one read or change is linearizable for each of them. Thread-safe.
 */
public final class KeyQueues {

  /** The time for one read or change. */
  static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Executor AFTER_PAUSE =
      CompletableFuture.delayedExecutor(25, TimeUnit.MILLISECONDS);
  private static final ReadOptions READING = ReadOptions.defaults(TIMEOUT);
  private static final WriteOptions WRITING = WriteOptions.defaults(TIMEOUT);

  /** A change holds a second copy of the commands. */
  private static final long MAX_TASK_BYTES = 8 << 20;

  private static final Task.Result TOO_LARGE =
      Task.Result.failed(
          Reply.refused(
              Reason.LIMIT, "the commands for one key have at most " + MAX_TASK_BYTES + " bytes"));
  private static final Task.Result FULL =
      Task.Result.failed(
          Failures.tryAgain("overloaded: " + KeyQueue.MAX_WAITING + " commands wait for this key"));
  private static final Task.Result OVERDUE =
      Task.Result.failed(
          Failures.tryAgain(
              "the command has waited " + KeyQueue.MAX_WAIT.toSeconds() + " s for its key"));

  private final KeyValue store;
  private final Function<Bucket, Lifetime> lifetimes;
  private final IntSupplier maxValueBytes;

  /** A key has a queue while one of its batches runs. Only the map's functions use a queue. */
  private final Map<Key, KeyQueue<CompletableFuture<Task.Result>>> queues =
      new ConcurrentHashMap<>();

  /**
   * @param lifetimes the current lifetime of each bucket
   * @param maxValueBytes the current limit of a value
   */
  public KeyQueues(
      KeyValue store, Function<Bucket, Lifetime> lifetimes, IntSupplier maxValueBytes) {

    this.store = store;
    this.lifetimes = lifetimes;
    this.maxValueBytes = maxValueBytes;
  }

  /** Adds a task, before it returns. */
  public CompletionStage<Task.Result> run(Key key, Task task, Requester client) {
    if (task.bytes() > MAX_TASK_BYTES) return CompletableFuture.completedStage(TOO_LARGE);
    var next = new Waiting<>(task, client, System.nanoTime(), new CompletableFuture<Task.Result>());
    AtomicBoolean isFirst = new AtomicBoolean();
    queues.compute(
        key,
        (same, queue) -> {
          isFirst.set(queue == null);
          if (queue == null) return new KeyQueue<>();
          // The future has no listener yet, so no other code runs inside the map.
          if (!queue.offer(next)) next.replyTo().complete(FULL);
          return queue;
        });
    if (isFirst.get()) drain(key, List.of(next));
    return next.replyTo();
  }

  /** Whether a task would share a later batch of a key, whose queue has ample room. */
  public boolean isJoinable(Key key) {
    AtomicBoolean isJoinable = new AtomicBoolean();
    queues.computeIfPresent(
        key,
        (same, queue) -> {
          isJoinable.set(queue.isJoinable());
          return queue;
        });
    return isJoinable.get();
  }

  /** Batches that end at once, as at a node without a ring, do not deepen the stack. */
  private void drain(Key key, List<Waiting<CompletableFuture<Task.Result>>> first) {
    var batch = first;
    while (!batch.isEmpty()) {
      var running = batch;
      CompletableFuture<Integer> answered =
          CompletableFuture.completedFuture(running)
              .thenCompose(it -> send(key, it.stream().map(Waiting::task).toList()))
              .handle((results, failure) -> answer(running, results, failure));
      if (!answered.isDone()) {
        answered.thenAccept(count -> drain(key, next(key, running.subList(count, running.size()))));
        return;
      }
      batch = next(key, running.subList(answered.join(), running.size()));
    }
  }

  /** Returns the number of tasks that have ended. */
  private static int answer(
      List<Waiting<CompletableFuture<Task.Result>>> batch,
      List<Task.Result> results,
      Throwable failure) {
    if (failure != null) {
      batch.forEach(each -> each.replyTo().completeExceptionally(failure));
      return batch.size();
    }
    for (int i = 0; i < results.size(); i++) batch.get(i).replyTo().complete(results.get(i));
    return results.size();
  }

  private List<Waiting<CompletableFuture<Task.Result>>> next(
      Key key, List<Waiting<CompletableFuture<Task.Result>>> left) {
    AtomicReference<Taken<CompletableFuture<Task.Result>>> taken = new AtomicReference<>();
    queues.compute(
        key,
        (same, queue) -> {
          queue.putBack(left);
          taken.set(queue.take(System.nanoTime()));
          return taken.get().batch().isEmpty() ? null : queue;
        });
    taken.get().overdue().forEach(each -> each.replyTo().complete(OVERDUE));
    return taken.get().batch();
  }

  private CompletionStage<List<Task.Result>> send(Key key, List<Task> tasks) {
    Batch batch =
        new Batch(key.name(), lifetimes.apply(key.bucket()), maxValueBytes.getAsInt(), tasks);
    if (!batch.canWrite()) return store.get(key, READING).thenApply(read -> onRead(batch, read));
    return store
        .change(key, KeyOperation.Change.shared(RedisKind.OURS.name(), batch.encoded()), WRITING)
        .thenApply(decision -> onDecision(batch, decision))
        .thenCompose(KeyQueues::pauseIfHeld);
  }

  private static CompletionStage<List<Task.Result>> pauseIfHeld(List<Task.Result> results) {
    return results.isEmpty()
        ? CompletableFuture.supplyAsync(() -> results, AFTER_PAUSE)
        : CompletableFuture.completedStage(results);
  }

  private List<Task.Result> onRead(Batch batch, ReadOutcome read) {
    return read instanceof ReadOutcome.Found || read instanceof ReadOutcome.NotFound
        ? batch.applyTo(valueOf(read), ChangeTime.at(store.nowMillis())).results()
        : failed(batch.tasks().size(), Failures.ofRead(((ReadOutcome.Refused) read).why()));
  }

  /** Only a task that runs alone can have a reply that is too large for a change. */
  private static List<Task.Result> onDecision(Batch batch, Decision decision) {
    if (decision instanceof Decision.Changed changed) return RedisKind.results(changed.reply());
    Refusal why = ((Decision.Refused) decision).why();
    return failed(
        why instanceof Refusal.ObjectTooLarge ? 1 : batch.tasks().size(), Failures.ofWrite(why));
  }

  private static List<Task.Result> failed(int tasks, Reply error) {
    return Collections.nCopies(tasks, Task.Result.failed(error));
  }

  /** The value of a consistent key. */
  static Optional<Value> valueOf(ReadOutcome read) {
    return read instanceof ReadOutcome.Found found
            && found.siblings().versions().get(0).payload() instanceof Value value
        ? Optional.of(value)
        : Optional.empty();
  }
}
