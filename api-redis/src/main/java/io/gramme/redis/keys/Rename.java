package io.gramme.redis.keys;

import io.gramme.api.keys.Revision;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import io.gramme.redis.change.Hold;
import io.gramme.redis.command.CommandException;
import io.gramme.redis.command.ValueTag;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import io.gramme.request.consensus.Condition;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.KeyValue;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * {@code RENAME} in steps: it reads the source, writes the target, and deletes the source if that
 * has not changed. Otherwise it begins again, under a {@link Hold}. A source that is gone, as after
 * a logout, does not live on in a target that this command has created. An instance runs once.
 */
public final class Rename {

  private static final int ATTEMPTS = 8;
  private static final Reply NO_SUCH_KEY = Reply.error("no such key");
  private static final Reply BOTH_MAY_EXIST =
      Failures.unknown("both keys may exist; read them before you retry");

  private static final Reply TARGET_CHANGED =
      Failures.unknown("the source was deleted meanwhile, and the target may have its value");

  /** The value brings its expiry, so that of the bucket must not apply. */
  private static final WriteOptions WRITING =
      WriteOptions.defaults(KeyQueues.TIMEOUT).lasting(Lifetime.ENDLESS);

  private final KeyValue store;
  private final Database database;
  private final Key source;
  private final Key target;
  private int attempts;
  private boolean hasWritten;

  /** The revision of the target, while all its writes are those of this command. */
  private Optional<Condition> ownTarget = Optional.empty();

  private Rename(Database database, Key source, Key target) {
    this.store = database.services().store();
    this.database = database;
    this.source = source;
    this.target = target;
  }

  /** Runs the command. */
  public static CompletionStage<Reply> run(Command command, Database database)
      throws CommandException {
    Key source = database.key(Database.requireKey(command.word(1)));
    Key target = database.key(Database.requireKey(command.word(2)));
    return new Rename(database, source, target).attempt();
  }

  private CompletionStage<Reply> attempt() {
    if (++attempts > ATTEMPTS) return now(BOTH_MAY_EXIST);
    return store.get(source, ReadOptions.defaults(KeyQueues.TIMEOUT)).thenCompose(this::onRead);
  }

  private CompletionStage<Reply> onRead(ReadOutcome read) {
    if (read instanceof ReadOutcome.NotFound) return onSourceGone();
    if (!(read instanceof ReadOutcome.Found found))
      return failed(Failures.ofRead(((ReadOutcome.Refused) read).why()));
    Optional<Value> value = KeyQueues.valueOf(read);
    if (value.isEmpty()) return onSourceGone();
    if (source.equals(target)) return now(Reply.Status.OK);
    if (!database.memory().test(value.get().memoryBytes())) return failed(Failures.NO_MEMORY);
    Condition unchanged = revisionOf(found.siblings());
    return writeTarget(ValueTag.HELD_UNTIL.set(value.get(), 0))
        .thenCompose(outcome -> {
          if (!(outcome instanceof WriteOutcome.Written))
            return failed(Failures.ofWrite(((WriteOutcome.Refused) outcome).why()));
          hasWritten = true;
          return store.deleteIf(source, unchanged, WRITING).thenCompose(this::onDeleted);
        });
  }

  /** The first write shows whether the target is new. */
  private CompletionStage<WriteOutcome> writeTarget(Value value) {
    return store
        .putIf(target, ownTarget.orElse(Condition.HAS_NO_VALUE), value, WRITING)
        .thenCompose(outcome -> {
          ownTarget =
              outcome instanceof WriteOutcome.Written it
                  ? Optional.of(revisionOf(it.siblings()))
                  : Optional.empty();
          return hasFailedCondition(outcome)
              ? store.putIf(target, Condition.NONE, value, WRITING)
              : CompletableFuture.completedStage(outcome);
        });
  }

  private CompletionStage<Reply> onDeleted(WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Written) return now(Reply.Status.OK);
    if (!isSettled(outcome)) return now(BOTH_MAY_EXIST);
    return database.run(source.name(), Hold.TASK).thenCompose(heldOrNot -> attempt());
  }

  private CompletionStage<Reply> onSourceGone() {
    if (ownTarget.isEmpty()) return now(hasWritten ? TARGET_CHANGED : NO_SUCH_KEY);
    return store
        .deleteIf(target, ownTarget.get(), WRITING)
        .thenApply(outcome -> isDeleted(outcome) ? NO_SUCH_KEY : TARGET_CHANGED);
  }

  private CompletionStage<Reply> failed(Reply error) {
    return now(hasWritten ? BOTH_MAY_EXIST : error);
  }

  private static boolean isDeleted(WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Written
        || outcome instanceof WriteOutcome.NothingToDelete;
  }

  private static boolean isSettled(WriteOutcome outcome) {
    return isDeleted(outcome) || hasFailedCondition(outcome);
  }

  private static boolean hasFailedCondition(WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Refused it
        && it.why() instanceof Refusal.ConditionFailed;
  }

  private static Condition revisionOf(Siblings siblings) {
    return Condition.revisionIn(List.of(Revision.of(siblings).number()));
  }

  private static CompletionStage<Reply> now(Reply reply) {
    return CompletableFuture.completedStage(reply);
  }
}
