package io.gramme.service.data;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.Condition;
import io.gramme.request.consensus.Decision;
import io.gramme.request.consensus.KeyOperation;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.read.ReadTargets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads, writes and deletes single keys (Dynamo §4.1).
 *
 * <p>Thread-safe. Every stage completes normally with an outcome, at the latest shortly after the
 * timeout of the request. An exceptional stage means a bug. The bucket type must exist: check it
 * with {@link Buckets} first.
 *
 * <p>In a consistent type, every method runs a consensus round, and quorums have no effect. A read
 * finds at most one version. The context of a put or a delete is a condition, and an update is
 * rejected.
 */
public interface KeyValue extends DerivedWrites {

  /** Reads a key. An old counter is a value with its number as text. */
  CompletionStage<ReadOutcome> get(Key key, ReadOptions options);

  /**
   * The same store, whose reads count in no latency figure. Admission would otherwise slow an
   * import down because of the import's own reads, and follow the repeated reads of watches.
   */
  KeyValue unmeasured();

  /**
   * The same store, in which concurrent reads of a key with equal options share their work. A read
   * can wait for an earlier one, but never returns a state from before its call.
   */
  default KeyValue sharingReads() {
    return this;
  }

  /** Tests whether a key has changed. It holds no value. */
  @FunctionalInterface
  interface ChangeCheck {

    /** For a key that must be read. */
    ChangeCheck NONE = () -> CompletableFuture.completedStage(false);

    /** True if all reachable primaries, and at least a majority, store the same versions. */
    CompletionStage<Boolean> isUnchanged();
  }

  /** A check against the versions of a read; {@link ChangeCheck#NONE} if a read costs no more. */
  default ChangeCheck changeCheck(Key key, Siblings read) {
    return ChangeCheck.NONE;
  }

  /** Whether this node is a primary of a key. */
  boolean hasReplicaOf(Key key);

  /**
   * Calls a listener whenever a replica of this node has stored a write of a key. The thread that
   * writes calls it, so it must not wait.
   *
   * @return removes the listener
   */
  Runnable whenStored(Key key, Runnable listener);

  /** The nodes that a read of a key would ask now; empty if this node does not serve yet. */
  Optional<ReadTargets> targets(Key key);

  /**
   * Writes a value to a key of a consistent type if the condition holds, in one atomic step. Of the
   * options, only the timeout, the lifetime and the trace apply. A value that has an expiry time
   * keeps it.
   *
   * <p>The outcome is {@link WriteOutcome.Written} with the new version, or a refusal. After a
   * refusal that {@linkplain io.gramme.request.coordination.Refusal#mayBeApplied may be applied},
   * the write takes effect at most once, perhaps later. After every other one, this call has
   * changed nothing. Each call is a write of its own: it is safe to repeat only if the condition
   * {@linkplain Condition#namesOneRevision names one revision}.
   */
  CompletionStage<WriteOutcome> putIf(
      Key key, Condition condition, Value value, WriteOptions options);

  /**
   * Deletes a key of a consistent type, as {@link #putIf} writes it; {@link
   * WriteOutcome.NothingToDelete} if the condition holds and there is no value.
   */
  CompletionStage<WriteOutcome> deleteIf(Key key, Condition condition, WriteOptions options);

  /**
   * Runs a change in the consensus round of a key in a consistent type. Of the options, only the
   * timeout and the trace apply. The outcome is {@link Decision.Changed}, or a refusal as of {@link
   * #putIf}.
   */
  CompletionStage<Decision> change(Key key, KeyOperation.Change change, WriteOptions options);

  /**
   * Extends the lifetime of a value in a bucket {@linkplain #isLastWriteWins without siblings}.
   *
   * @param options with a lifetime above 0; the reads and the writes share its timeout
   * @return the key with its new expiry, or as it is if it has no value that expires
   */
  CompletionStage<ReadOutcome> renew(Key key, ReadOptions reading, WriteOptions options);
}
