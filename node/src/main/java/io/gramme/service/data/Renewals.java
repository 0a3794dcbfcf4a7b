package io.gramme.service.data;

import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeTime;
import io.gramme.core.patch.Patch;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.consensus.StoredVersions;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The renewals of buckets without siblings. A renewal reads, and then writes the same value on the
 * condition that the key has not changed. It thus undoes no write and no delete. Thread-safe.
 *
 * @param time the current time of the node
 */
public record Renewals(DerivedWrites store, StoredVersions stored, Supplier<ChangeTime> time) {

  private static final int MAX_ATTEMPTS = 8;

  private static final Refusal CONTENDED =
      new Refusal.Overloaded("the key keeps changing during its renewal");

  /** See {@link KeyValue#renew}. */
  public CompletionStage<ReadOutcome> renew(Key key, ReadOptions reading, WriteOptions options) {
    long untilMillis = store.nowMillis() + options.timeout().toMillis();
    // A second effect is harmless, so a repeat needs no protection.
    return new Renewal(this, key, reading, options.with(WriteIdentity.NONE), untilMillis)
        .attempt(1);
  }

  /**
   * One request.
   *
   * @param untilMillis its end, in milliseconds since 1970
   */
  private record Renewal(
      Renewals node, Key key, ReadOptions reading, WriteOptions options, long untilMillis) {

    CompletionStage<ReadOutcome> attempt(int number) {
      return node.store
          .getState(key, reading)
          .thenApply(state -> OldCounters.asValue(key, state))
          .thenCompose(read ->
              read instanceof ReadOutcome.Found found
                      && found.siblings().size() == 1
                      && found.siblings().versions().get(0).payload() instanceof Value value
                      && value.expiry() instanceof Expiry.At
                  ? extend(found, value, number)
                  : CompletableFuture.completedStage(read));
    }

    /**
     * An expiry that is late enough may be that of a failed write. A plain one only needs its
     * quorum. A failed proposal can still lose against a rival, so it needs a round.
     */
    private CompletionStage<ReadOutcome> extend(ReadOutcome.Found found, Value value, int number) {
      Siblings read = found.siblings();
      Version version = read.versions().get(0);
      Value renewed = new Patch.Renewal(options.lifetime()).ifDue(value, node.time.get());
      boolean isDue = renewed != value;
      if (!isDue && node.stored.contains(key, read, terms()))
        return CompletableFuture.completedStage(found);
      if (!isDue && !Proposals.isProposal(version))
        return node.store
            .confirm(key, read, options, untilMillis)
            .thenApply(why -> why.isPresent() ? new ReadOutcome.Refused(why.get()) : done(found));
      if (node.store.nowMillis() >= untilMillis) return refused(new Refusal.TimedOut());
      WriteOptions rest = options.within(node.store.timeLeft(untilMillis));
      return node.store
          .writeIf(key, ConditionalWrite.renewal(version, renewed), reading, rest)
          .thenCompose(outcome -> onWritten(outcome, number));
    }

    private CompletionStage<ReadOutcome> onWritten(WriteOutcome outcome, int number) {
      if (outcome instanceof WriteOutcome.Written it)
        return CompletableFuture.completedStage(
            done(new ReadOutcome.Found(it.siblings(), it.context())));
      Refusal why = ((WriteOutcome.Refused) outcome).why();
      boolean hasChanged = why instanceof Refusal.CheckFailed;
      if (!hasChanged && !(why instanceof Refusal.OutcomeUnknown)) return refused(why);
      if (number < MAX_ATTEMPTS && node.store.nowMillis() < untilMillis) return attempt(number + 1);
      return refused(hasChanged ? CONTENDED : why);
    }

    private ReadOutcome done(ReadOutcome.Found found) {
      node.stored.add(key, found.siblings(), terms());
      return found;
    }

    /** Texts have the same hash in each process, so that a simulation repeats itself. */
    private int terms() {
      return List.of(
              options.w(),
              options.pw(),
              options.dw(),
              options.nodeConfirms(),
              options.syncOnWrite())
          .toString()
          .hashCode();
    }

    private static CompletionStage<ReadOutcome> refused(Refusal why) {
      return CompletableFuture.completedStage(new ReadOutcome.Refused(why));
    }
  }
}
