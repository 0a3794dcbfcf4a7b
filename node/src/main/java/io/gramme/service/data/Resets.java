package io.gramme.service.data;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.Reset;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.quorum.Quorum;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The removes and deletes of one key that may concern counters or a sketch. They follow a read,
 * also if the client sends a context, because they must carry a {@link Reset}.
 */
public record Resets(DerivedWrites store, Key key, WriteOptions options) {

  /** Updates the key; removes concern what the client has read. */
  public CompletionStage<WriteOutcome> update(
      Context seen, Operation operation, ReadOptions reading) {
    // A raised copy only changes the times of texts.
    if (options.identity().isRaised() || !needsRead(seen, operation))
      return store.update(key, seen, operation, options);
    return afterRead(seen, operation, reading);
  }

  /** Deletes what the client has read. Among old counters, only the context tells a value apart. */
  public CompletionStage<WriteOutcome> delete(Context seen, ReadOptions reading) {
    Operation delete = new Operation.Delete();
    return needsRead(seen, delete) && (seen.isOfOldCounter() || !canBeOldCounter())
        ? afterRead(seen, delete, reading)
        : store.delete(key, seen, options);
  }

  private CompletionStage<WriteOutcome> afterRead(
      Context seen, Operation operation, ReadOptions reading) {
    long untilMillis = store.nowMillis() + options.timeout().toMillis();
    return read(seen, reading, untilMillis)
        .thenCompose(read ->
            new Resets(store, key, options.within(store.timeLeft(untilMillis)))
                .onRead(read, seen, operation, untilMillis));
  }

  private boolean needsRead(Context seen, Operation operation) {
    return !seen.seen().isEmpty()
        && operation.isResetting()
        && store.resettableType(key).isPresent();
  }

  /** The client may have read a replica that is ahead of the first ones to respond. */
  private CompletionStage<ReadOutcome> read(Context seen, ReadOptions reading, long untilMillis) {
    return store
        .getState(key, reading)
        .thenCompose(first -> {
          if (first instanceof ReadOutcome.Refused || covers(first, seen))
            return CompletableFuture.completedStage(first);
          Duration half =
              Duration.ofMillis(Math.max(1, store.timeLeft(untilMillis).toMillis() / 2));
          return store
              .getState(key, ReadOptions.defaults(half).orQuorum(Quorum.ALL))
              .thenApply(all -> covers(all, seen) ? all : first);
        });
  }

  private CompletionStage<WriteOutcome> onRead(
      ReadOutcome read, Context seen, Operation operation, long untilMillis) {
    if (read instanceof ReadOutcome.Refused it) return now(new WriteOutcome.Refused(it.why()));
    Siblings siblings = siblingsOf(read);
    if (canBeOldCounter() && siblings.hasOrdinaryValue()) return store.delete(key, seen, options);
    Optional<Operation> prepared = prepare(siblings, seen, operation);
    if (prepared.isPresent()) return send(seen, prepared.get());
    // An earlier copy has had the effect, and may lack its quorum.
    if (read instanceof ReadOutcome.Found found
        && siblings.seen().requests().contains(options.identity()))
      return store
          .confirm(key, siblings, options, untilMillis)
          .thenApply(why ->
              why.<WriteOutcome>map(WriteOutcome.Refused::new)
                  .orElseGet(() -> new WriteOutcome.Written(siblings, found.context())));
    boolean isAbsent = siblings.isEmpty() || siblings.isDeleted();
    return isAbsent && operation instanceof Operation.Delete
        ? now(new WriteOutcome.NothingToDelete())
        : outdated();
  }

  /** Updates the key after a read of this node. */
  CompletionStage<WriteOutcome> updateFound(Siblings read, Context seen, Operation operation) {
    if (!needsRead(seen, operation)) return store.update(key, seen, operation, options);
    return prepare(read, seen, operation).map(it -> send(seen, it)).orElseGet(Resets::outdated);
  }

  /** Deletes the key after a read of this node. */
  CompletionStage<WriteOutcome> deleteFound(Siblings read, Context seen) {
    Operation delete = new Operation.Delete();
    return OldCounters.isState(read) && needsRead(seen, delete)
        ? updateFound(read, seen, delete)
        : store.delete(key, seen, options);
  }

  private Optional<Operation> prepare(Siblings read, Context seen, Operation operation) {
    Optional<DataType> type = store.resettableType(key);
    return type.isEmpty()
        ? Optional.of(operation)
        : Reset.prepare(type.get(), operation, seen.seen(), read);
  }

  private CompletionStage<WriteOutcome> send(Context seen, Operation operation) {
    if (!(operation instanceof Operation.Delete))
      return store.update(key, seen, operation, options);
    CompletionStage<WriteOutcome> deleted =
        store.update(key, seen, operation, options.lasting(Lifetime.ENDLESS));
    if (!canBeOldCounter()) return deleted;
    // The replica refuses a state that would supersede a concurrent value.
    return deleted.thenCompose(outcome ->
        outcome instanceof WriteOutcome.Refused it && it.why() instanceof Refusal.WrongDataType
            ? store.delete(key, seen, options)
            : now(OldCounters.asValue(key, outcome)));
  }

  private boolean canBeOldCounter() {
    return OldCounters.canBeIn(key.bucket())
        && store.resettableType(key).equals(Optional.of(DataType.COUNTER));
  }

  private static boolean covers(ReadOutcome read, Context seen) {
    return siblingsOf(read).seen().covers(seen.seen().withoutRequests());
  }

  private static Siblings siblingsOf(ReadOutcome read) {
    return read instanceof ReadOutcome.Found found ? found.siblings() : Siblings.NONE;
  }

  private static CompletionStage<WriteOutcome> outdated() {
    return now(new WriteOutcome.Refused(new Refusal.ContextOutdated()));
  }

  private static CompletionStage<WriteOutcome> now(WriteOutcome outcome) {
    return CompletableFuture.completedStage(outcome);
  }
}
