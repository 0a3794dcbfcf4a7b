package io.gramme.redis.keys;

import io.gramme.api.PortServices;
import io.gramme.api.access.Requester;
import io.gramme.cluster.access.Permission;
import io.gramme.config.RedisSettings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.change.Batch;
import io.gramme.redis.change.Task;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.command.RefusedCommand;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.service.data.KeyWindow;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * One database, as one command of a client uses it.
 *
 * @param permissions those of the client on the bucket
 * @param onCalls receives the permissions that the calls of its scripts have needed
 * @param memory sets the size of what the command holds for its reply, and returns whether there is
 *     room
 * @param isAbandoned whether the client has gone without an orderly close
 */
public record Database(
    PortServices services,
    KeyQueues queues,
    Bucket bucket,
    Requester client,
    Set<Permission> permissions,
    Consumer<Set<Permission>> onCalls,
    LongPredicate memory,
    BooleanSupplier isAbandoned,
    RedisSettings.Order order) {

  /** The bucket type of all databases. */
  public static final String TYPE = "redis";

  /** The number of databases. */
  public static final int COUNT = 256;

  /** The number of keys of one command that run at a time. */
  public static final int KEYS_AT_A_TIME = 16;

  /** Each key has its own timeout, and the first that fails ends its command. */
  private static final Duration WHILE_PROGRESSING = Duration.ofDays(1);

  private static final List<Bucket> BUCKETS =
      IntStream.range(0, COUNT).mapToObj(i -> new Bucket(TYPE, Blob.utf8("db" + i))).toList();

  /** The replies of a task, or one error for all its commands. */
  record Replies(List<Reply> all, long bytes, boolean isLast) implements KeyWindow.Result {}

  /** The bucket of a database. */
  public static Bucket bucketOf(int number) {
    return BUCKETS.get(number);
  }

  /** Checks that a word can be the name of a key. */
  public static Blob requireKey(Blob name) throws CommandException {
    if (name.size() > 0 && name.size() <= Key.MAX_NAME_BYTES) return name;
    throw CommandException.refused(Reason.LIMIT, "a key has 1 to " + Key.MAX_NAME_BYTES + " bytes");
  }

  Key key(Blob name) {
    return new Key(bucket, name);
  }

  /**
   * Runs commands for one key as a whole. They are in its queue when it returns.
   *
   * @return the reply of each command, or one error for all
   */
  public CompletionStage<List<Reply>> run(Blob name, List<Command> commands) {
    return run(name, new Task(commands, permissions));
  }

  CompletionStage<List<Reply>> run(Blob name, Task task) {
    return queues
        .run(key(name), task, client)
        .thenApply(result -> {
          onCalls.accept(result.callNeeds());
          for (RefusedCommand each : result.refused())
            services.admin().refusedCommands().add(each.reason(), each.name(), System.nanoTime());
          return result.replies();
        });
  }

  /**
   * Runs a task for each key. The first {@link #KEYS_AT_A_TIME} are in their queues when it
   * returns.
   *
   * @param heldBytes the size of the earlier replies of the command; empty if the replies are
   *     small, and need no reservation
   * @return the results of the first keys. They end early after an unavailable key, after the
   *     client has gone, or without room
   */
  CompletionStage<List<Replies>> runEach(
      List<Blob> names, Function<Blob, Task> tasks, OptionalLong heldBytes) {
    long held = heldBytes.orElse(0);
    return new KeyWindow<Replies>(
            new KeyWindow.Bounds(names.size(), Batch.MAX_REPLY_BYTES - held, WHILE_PROGRESSING),
            new KeyWindow.Room(
                new Semaphore(KEYS_AT_A_TIME),
                bytes -> memory.test(held + bytes),
                System::nanoTime),
            (place, left) ->
                run(names.get(place), tasks.apply(names.get(place)))
                    .thenApply(all -> replies(all, heldBytes.isPresent())))
        .run()
        .thenApply(List::copyOf);
  }

  private Replies replies(List<Reply> all, boolean isCounted) {
    long bytes = isCounted ? all.stream().mapToLong(Reply::memoryBytes).sum() : 0;
    return new Replies(
        all, bytes, Failures.isUnavailable(all.get(0)) || isAbandoned.getAsBoolean());
  }
}
