package io.gramme.redis.keys;

import io.gramme.api.PortServices;
import io.gramme.api.access.Requester;
import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.redis.change.Task;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.service.data.KeyWindow;
import java.time.Duration;
import java.util.List;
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
 * @param isAbandoned whether the connection has closed
 */
public record Database(
    PortServices services,
    KeyQueues queues,
    Bucket bucket,
    Requester client,
    Set<Permission> permissions,
    Consumer<Set<Permission>> onCalls,
    LongPredicate memory,
    BooleanSupplier isAbandoned) {

  /** The bucket type of all databases. */
  public static final String TYPE = "redis";

  /** The number of databases. */
  public static final int COUNT = 256;

  /** The number of keys of one command that run at a time. */
  public static final int KEYS_AT_A_TIME = 16;

  private static final List<Bucket> BUCKETS =
      IntStream.range(0, COUNT).mapToObj(i -> new Bucket(TYPE, Blob.utf8("db" + i))).toList();

  /** The replies of a task, or one error for all its commands. */
  record Replies(List<Reply> all, boolean canDrop) implements KeyWindow.Result {

    @Override
    public long bytes() {
      return canDrop ? new Reply.Array(all).memoryBytes() : 0;
    }

    @Override
    public boolean isLast() {
      return Failures.isUnavailable(all.get(0));
    }
  }

  /** The bucket of a database. */
  public static Bucket bucketOf(int number) {
    return BUCKETS.get(number);
  }

  /** Checks that a word can be the name of a key. */
  public static Blob requireKey(Blob name) throws CommandException {
    if (name.size() > 0 && name.size() <= Key.MAX_NAME_BYTES) return name;
    throw CommandException.of("a key has 1 to " + Key.MAX_NAME_BYTES + " bytes");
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
    return queues
        .run(key(name), new Task(commands, permissions), client)
        .thenApply(
            result -> {
              onCalls.accept(result.callNeeds());
              return result.replies();
            });
  }

  /**
   * Runs a task without scripts for each key. The first {@link #KEYS_AT_A_TIME} are in their queues
   * when it returns.
   *
   * @param maxBytes the size of all replies; 0 if they are small, and need no reservation
   * @return the results of the first keys. They end early after an unavailable key, at the timeout,
   *     or without room
   */
  CompletionStage<List<Replies>> runEach(
      List<Blob> names, Function<Blob, Task> tasks, long maxBytes) {
    Duration timeout = services.limits().get().defaultTimeout();
    return new KeyWindow<Replies>(
            new KeyWindow.Bounds(names.size(), maxBytes > 0 ? maxBytes : Long.MAX_VALUE, timeout),
            new KeyWindow.Room(new Semaphore(KEYS_AT_A_TIME), memory, System::nanoTime),
            (place, left) ->
                queues
                    .run(key(names.get(place)), tasks.apply(names.get(place)), client)
                    .thenApply(result -> new Replies(result.replies(), maxBytes > 0)))
        .run()
        .thenApply(List::copyOf);
  }
}
