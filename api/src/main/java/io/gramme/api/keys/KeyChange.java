package io.gramme.api.keys;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.causality.YieldingDelete;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.KeyValue;
import io.gramme.service.data.OldCounters;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A write or a delete of a key, with the read that it may need first.
 *
 * <p>A condition is not a lock. If the reads of two clients both satisfy it, both clients write.
 * Each write has the context of its own read, so that a bucket that allows siblings keeps both.
 *
 * @param own the context that the client has sent; without one, that of the read applies
 * @param reading the options of the read
 * @param writing the options of the write; a condition's read and the write share its timeout
 */
public record KeyChange(
    KeyValue store, Key key, Optional<Context> own, ReadOptions reading, WriteOptions writing) {

  /**
   * What a client requires of a key.
   *
   * @param <F> the description of a failure
   */
  public interface Condition<F> {
    /**
     * Empty if the condition holds.
     *
     * @param read the outcome of the read, which is no refusal
     */
    Optional<F> failure(ReadOutcome read);
  }

  /** The outcome of a change with a condition. */
  public sealed interface Outcome<F> {}

  /** The condition does not hold, and nothing was changed. */
  public record Failed<F>(F failure) implements Outcome<F> {}

  /** The outcome of the write, or the refusal of the read before it. */
  public record Attempted<F>(WriteOutcome outcome) implements Outcome<F> {}

  /** The write that follows a read. */
  private interface Write {
    CompletionStage<WriteOutcome> after(ReadOutcome read, Context seen, WriteOptions rest);
  }

  /** Writes a value, without a read. */
  public CompletionStage<WriteOutcome> put(Value value) {
    return store.put(key, own.orElse(Context.NONE), value, writing);
  }

  /** Deletes what the client has read or, without a context, what a read returns now. */
  public CompletionStage<WriteOutcome> delete() {
    return own.isPresent()
        ? store.delete(key, own.get(), writing)
        : store.delete(key, reading, writing);
  }

  /** Deletes the key if the condition holds and the key has a value. */
  public <F> CompletionStage<Outcome<F>> deleteIf(Condition<F> condition) {
    return perform(
        condition, (read, seen, rest) -> deleteAfter(read, seen, yielding(read, seen, rest)));
  }

  /** Deletes what a read of {@link #store} returns now. */
  CompletionStage<WriteOutcome> readAndDelete() {
    return perform(read -> Optional.empty(), this::deleteAfter)
        .thenApply(outcome -> ((Attempted<?>) outcome).outcome());
  }

  private CompletionStage<WriteOutcome> deleteAfter(
      ReadOutcome read, Context seen, WriteOptions options) {
    return read instanceof ReadOutcome.Found found
        ? store.deleteFound(key, found.siblings(), seen, options)
        : CompletableFuture.completedStage(new WriteOutcome.NothingToDelete());
  }

  /** With last-write-wins, the tombstone gets the final time of a {@link YieldingDelete}. */
  private WriteOptions yielding(ReadOutcome read, Context seen, WriteOptions options) {
    boolean isLastWriteWins = store.allowsRenewedVersions(key);
    if (!isLastWriteWins || !(read instanceof ReadOutcome.Found found)) return options;
    HybridTime checked = found.siblings().latestTime();
    // Against a version that the client has not read, the time of its request decides.
    if (seen.seen().latestTime().compareTo(checked) < 0) return options;
    HybridTime time = new YieldingDelete(found.siblings(), store.nowMillis()).time();
    return options.with(
        WriteIdentity.first(time, ThreadLocalRandom.current().nextLong()).correctedTo(time));
  }

  /** Writes a value if the condition holds. */
  public <F> CompletionStage<Outcome<F>> putIf(Condition<F> condition, Value value) {
    return perform(condition, (read, seen, rest) -> store.put(key, seen, value, rest));
  }

  private <F> CompletionStage<Outcome<F>> perform(Condition<F> condition, Write write) {
    long startNanos = System.nanoTime();
    long untilMillis = store.nowMillis() + writing.timeout().toMillis();
    return store
        .getState(key, reading)
        .thenCompose(
            state -> {
              if (!(state instanceof ReadOutcome.Found || state instanceof ReadOutcome.NotFound))
                return refused(((ReadOutcome.Refused) state).why());
              ReadOutcome read = OldCounters.asValue(key, state);
              Optional<F> failure = condition.failure(read);
              if (failure.isPresent()) return failed(failure.get(), state, untilMillis);
              Duration remaining = writing.timeout().minusNanos(System.nanoTime() - startNanos);
              if (remaining.toMillis() < 1) return refused(new Refusal.TimedOut());
              WriteOptions rest = writing.within(remaining);
              return (own.isEmpty() && state instanceof ReadOutcome.Found found
                      ? store.writeAfter(
                          key, found, rest, untilMillis, seen -> write.after(read, seen, rest))
                      : write.after(read, own.orElse(Context.NONE), rest))
                  .thenApply(Attempted::new);
            });
  }

  /**
   * A repeat can fail because of its own first attempt. Its client then finds that attempt by a
   * read, and takes it for done.
   */
  private <F> CompletionStage<Outcome<F>> failed(F failure, ReadOutcome state, long untilMillis) {
    Outcome<F> failed = new Failed<>(failure);
    if (!writing.identity().isRepeat() || !(state instanceof ReadOutcome.Found found))
      return CompletableFuture.completedStage(failed);
    return store
        .confirm(key, found.siblings(), writing, untilMillis)
        .thenCompose(
            why -> why.isPresent() ? refused(why.get()) : CompletableFuture.completedStage(failed));
  }

  private static <F> CompletionStage<Outcome<F>> refused(Refusal why) {
    return CompletableFuture.completedStage(new Attempted<>(new WriteOutcome.Refused(why)));
  }
}
