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
    CompletionStage<WriteOutcome> after(ReadOutcome read, WriteOptions rest);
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
    return perform(condition, (read, rest) -> deleteAfter(read, yielding(read, rest)));
  }

  /** Deletes what a read of {@link #store} returns now. */
  CompletionStage<WriteOutcome> readAndDelete() {
    return perform(read -> Optional.empty(), this::deleteAfter)
        .thenApply(outcome -> ((Attempted<?>) outcome).outcome());
  }

  /**
   * A delete with a context writes also if the key has no value, as it does without a condition. A
   * client can thus repeat one that has taken effect at too few replicas.
   */
  private CompletionStage<WriteOutcome> deleteAfter(ReadOutcome read, WriteOptions options) {
    WriteOutcome absent = new WriteOutcome.NothingToDelete();
    if (!(read instanceof ReadOutcome.Found found)) return CompletableFuture.completedStage(absent);
    if (own.isEmpty() || !found.siblings().isDeleted())
      return store.deleteFound(key, found.siblings(), contextAfter(read), options);
    return store
        .delete(key, own.get(), options)
        .thenApply(outcome -> outcome instanceof WriteOutcome.Written ? absent : outcome);
  }

  /** With last-write-wins, the tombstone gets the final time of a {@link YieldingDelete}. */
  private WriteOptions yielding(ReadOutcome read, WriteOptions options) {
    boolean isLastWriteWins = store.allowsRenewedVersions(key);
    if (!isLastWriteWins || !(read instanceof ReadOutcome.Found found)) return options;
    HybridTime checked = found.siblings().latestTime();
    // Against a version that the client has not read, the time of its request decides.
    if (contextAfter(read).seen().latestTime().compareTo(checked) < 0) return options;
    HybridTime time = new YieldingDelete(found.siblings(), store.nowMillis()).time();
    return options.with(
        WriteIdentity.first(time, ThreadLocalRandom.current().nextLong()).correctedTo(time));
  }

  /** Writes a value if the condition holds. */
  public <F> CompletionStage<Outcome<F>> putIf(Condition<F> condition, Value value) {
    return perform(condition, (read, rest) -> store.put(key, contextAfter(read), value, rest));
  }

  private <F> CompletionStage<Outcome<F>> perform(Condition<F> condition, Write write) {
    long startNanos = System.nanoTime();
    return store
        .get(key, reading)
        .thenCompose(
            read -> {
              if (!(read instanceof ReadOutcome.Found || read instanceof ReadOutcome.NotFound))
                return refused(((ReadOutcome.Refused) read).why());
              Optional<F> failure = condition.failure(read);
              if (failure.isPresent())
                return CompletableFuture.completedStage(new Failed<>(failure.get()));
              Duration remaining = writing.timeout().minusNanos(System.nanoTime() - startNanos);
              if (remaining.toMillis() < 1) return refused(new Refusal.TimedOut());
              return write.after(read, writing.within(remaining)).thenApply(Attempted::new);
            });
  }

  private Context contextAfter(ReadOutcome read) {
    if (own.isPresent()) return own.get();
    return read instanceof ReadOutcome.Found found
        ? found.contextFor(writing.identity())
        : Context.NONE;
  }

  private static <F> CompletionStage<Outcome<F>> refused(Refusal why) {
    return CompletableFuture.completedStage(new Attempted<>(new WriteOutcome.Refused(why)));
  }
}
