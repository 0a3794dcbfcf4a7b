package io.gramme.service.data;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The writes of a key that follow from a read of it, and the requests that they consist of.
 *
 * <p>A read also returns what a failed write has left at one replica, and copies that no disk has
 * synced. An effect that a read shows is therefore not done yet: it is written again, or
 * {@linkplain #confirm confirmed}.
 */
public interface DerivedWrites {

  /** The clock for the expiry of values, in milliseconds since 1970. */
  long nowMillis();

  /** The time until a deadline of that clock; at least a millisecond. */
  default Duration timeLeft(long untilMillis) {
    return Duration.ofMillis(Math.max(1, untilMillis - nowMillis()));
  }

  /** Reads a key as the replicas store it: an old counter is a state, as other data types are. */
  CompletionStage<ReadOutcome> getState(Key key, ReadOptions options);

  /** Whether the bucket of a key has values without siblings, and is not consistent. */
  boolean isLastWriteWins(Key key);

  /**
   * The type of a key that can contain counters or a sketch, whose {@link Resets} follow a read.
   * Empty for other keys, and until the ring writes format 6.
   */
  Optional<DataType> resettableType(Key key);

  /**
   * Writes a value.
   *
   * @param seen the context of the client's last read, {@link Context#NONE} for none
   */
  CompletionStage<WriteOutcome> put(Key key, Context seen, Value value, WriteOptions options);

  /**
   * Writes or deletes a key of an ordinary type if the checks hold, in one atomic step. It needs a
   * majority of the primaries. A value that has an expiry time keeps it.
   *
   * <p>After a refusal that {@linkplain Refusal#mayBeApplied may be applied}, the write takes
   * effect at most once, perhaps later. After every other one, this call has changed nothing.
   *
   * @param reading gives only its quorums
   */
  CompletionStage<WriteOutcome> writeIf(
      Key key, ConditionalWrite write, ReadOptions reading, WriteOptions options);

  /**
   * Updates a key whose bucket has a convergent data type. In the type {@code default}, it
   * increments an old counter. {@link Resets} prepares the removes of clients.
   *
   * @param seen the context of the client's last read; removes concern only what it covers
   */
  CompletionStage<WriteOutcome> update(
      Key key, Context seen, Operation operation, WriteOptions options);

  /** Reads the key, then updates it; removes concern what was read. */
  default CompletionStage<WriteOutcome> update(
      Key key, ReadOptions reading, Operation operation, WriteOptions options) {
    long untilMillis = nowMillis() + options.timeout().toMillis();
    return getState(key, reading)
        .thenCompose(outcome -> {
          if (outcome instanceof ReadOutcome.Found found)
            return writeAfter(
                key,
                found,
                options,
                untilMillis,
                seen ->
                    new Resets(this, key, after(found, options, untilMillis))
                        .updateFound(found.siblings(), seen, operation));
          return outcome instanceof ReadOutcome.NotFound
              ? update(key, Context.NONE, operation, options)
              : refused(((ReadOutcome.Refused) outcome).why());
        });
  }

  /**
   * Deletes the versions that {@code seen} covers, without a read. Other versions remain as
   * siblings of the tombstone.
   */
  CompletionStage<WriteOutcome> delete(Key key, Context seen, WriteOptions options);

  /** Reads the key, then {@linkplain #deleteFound deletes the versions that were read}. */
  default CompletionStage<WriteOutcome> delete(Key key, ReadOptions reading, WriteOptions options) {
    long untilMillis = nowMillis() + options.timeout().toMillis();
    return getState(key, reading)
        .thenCompose(outcome -> {
          if (outcome instanceof ReadOutcome.Found found)
            return writeAfter(
                key,
                found,
                options,
                untilMillis,
                seen ->
                    deleteFound(key, found.siblings(), seen, after(found, options, untilMillis)));
          return outcome instanceof ReadOutcome.NotFound
              ? CompletableFuture.completedStage(new WriteOutcome.NothingToDelete())
              : refused(((ReadOutcome.Refused) outcome).why());
        });
  }

  /**
   * The write of a delete that has read the key; {@link WriteOutcome.NothingToDelete} if it had no
   * value. That outcome too follows a new tombstone. The one that was read may lack its quorum, or
   * be an expired value whose renewal is under way.
   *
   * @param read versions that the read has returned
   */
  default CompletionStage<WriteOutcome> deleteFound(
      Key key, Siblings read, Context seen, WriteOptions options) {
    return new Resets(this, key, options)
        .deleteFound(read, seen)
        .thenApply(outcome ->
            outcome instanceof WriteOutcome.Written && read.isDeleted()
                ? new WriteOutcome.NothingToDelete()
                : outcome);
  }

  /**
   * Runs a write with the context of its read. A late copy of a request must spare what was written
   * since its first attempt, and so cannot name what those versions have replaced. It confirms them
   * instead.
   *
   * @param found an outcome of {@link #getState}
   * @param untilMillis see {@link #confirm}
   */
  default CompletionStage<WriteOutcome> writeAfter(
      Key key,
      ReadOutcome.Found found,
      WriteOptions options,
      long untilMillis,
      Function<Context, CompletionStage<WriteOutcome>> write) {
    Context earlier = found.contextFor(options.identity());
    // With last-write-wins, the time of the write replaces all earlier versions.
    if (earlier.equals(found.context())
        || isLastWriteWins(key) && found.siblings().dataType().isEmpty())
      return write.apply(earlier);
    // Deletes have nothing to spare, and a first attempt is sent back for a later time.
    if (found.siblings().isDeleted() || options.identity().isCorrectable())
      return write.apply(found.context());
    return confirm(key, found.siblings(), options, untilMillis)
        .thenCompose(
            failure -> failure.map(DerivedWrites::refused).orElseGet(() -> write.apply(earlier)));
  }

  /**
   * Stores versions again, at as many primaries and as durably as a write with these options. That
   * creates no version, and no event of a feed.
   *
   * @param read versions that {@link #getState} has returned
   * @param untilMillis the timeout of the request from before that read, by {@link #nowMillis}
   * @return why too few primaries have stored them; empty on success
   */
  CompletionStage<Optional<Refusal>> confirm(
      Key key, Siblings read, WriteOptions options, long untilMillis);

  /** A reset can carry the state that was read. Reaping waits only for one timeout after a read. */
  private WriteOptions after(ReadOutcome.Found found, WriteOptions options, long untilMillis) {
    return found.siblings().dataType().filter(DataType::accumulates).isPresent()
        ? options.within(timeLeft(untilMillis))
        : options;
  }

  private static CompletionStage<WriteOutcome> refused(Refusal why) {
    return CompletableFuture.completedStage(new WriteOutcome.Refused(why));
  }
}
