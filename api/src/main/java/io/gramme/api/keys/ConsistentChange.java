package io.gramme.api.keys;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeTime;
import io.gramme.core.patch.Patch;
import io.gramme.core.patch.PatchKind;
import io.gramme.core.patch.PatchResult;
import io.gramme.core.quorum.Quorum;
import io.gramme.request.consensus.Condition;
import io.gramme.request.consensus.Decision;
import io.gramme.request.consensus.KeyOperation;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.KeyValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A write, a delete or a patch of a key in a consistent type. Its conditions and its effect are
 * atomic.
 *
 * <p>Replicas do not recognize the attempts of one write. A repeat therefore runs only if it
 * requires one revision: no revision returns, so at most one attempt takes effect.
 *
 * @param requirements all conditions, in the order in which a failure names them
 * @param <F> the description of a failed condition
 */
public record ConsistentChange<F>(
    KeyValue store, Key key, List<Required<F>> requirements, WriteOptions options) {

  /** One condition of a client, and what the client receives if it does not hold. */
  public record Required<F>(Condition condition, F failure) {}

  /** The outcome of a change. */
  public sealed interface Outcome<F> {}

  /**
   * The change took effect once.
   *
   * @param written its version; a value with a short lifetime can be a tombstone already
   */
  public record Done<F>(WriteOutcome.Written written) implements Outcome<F> {

    /** The context for the next write. It requires this revision, also if the value has expired. */
    public Context context() {
      return written.siblings().isDeleted()
          ? new Context(Ballots.context(Ballots.revisionOf(written.siblings())), "")
          : written.context();
    }
  }

  /**
   * A patch has run once.
   *
   * @param revision that of the result; 0 if other changes may share it
   * @param time the time of the result
   */
  public record Patched<F>(PatchResult result, long revision, HybridTime time)
      implements Outcome<F> {}

  /** A condition does not hold, and nothing was changed. */
  public record Failed<F>(F failure) implements Outcome<F> {}

  /** A delete has found no value, and nothing was changed. */
  public record Absent<F>() implements Outcome<F> {}

  /** Nothing was changed, for another reason than a condition. */
  public record Unchanged<F>(Refusal why) implements Outcome<F> {}

  /** The change takes effect at most once, perhaps later. */
  public record Unknown<F>() implements Outcome<F> {}

  /** This repeat has changed nothing, and no other would. An earlier attempt may have. */
  public record NotRepeated<F>() implements Outcome<F> {}

  public ConsistentChange {
    requirements = List.copyOf(requirements);
  }

  public CompletionStage<Outcome<F>> put(Value value) {
    return isUnsafeRepeat()
        ? CompletableFuture.completedStage(new NotRepeated<>())
        : store.putIf(key, condition(), value, options).thenApply(this::outcome);
  }

  public CompletionStage<Outcome<F>> delete() {
    return isUnsafeRepeat()
        ? CompletableFuture.completedStage(new NotRepeated<>())
        : store.deleteIf(key, condition(), options).thenApply(this::outcome);
  }

  /**
   * Applies a patch. A renewal without a condition may be repeated, because it has the same effect
   * twice as once. It begins with a read, which is sufficient unless the expiry must move.
   *
   * @param returnsContent whether the result needs the data and the attributes of the value
   */
  public CompletionStage<Outcome<F>> patch(Patch patch, boolean returnsContent) {
    if (patch instanceof Patch.Renewal renewal && requirements.isEmpty())
      return renew(renewal, returnsContent);
    return isUnsafeRepeat()
        ? CompletableFuture.completedStage(new NotRepeated<>())
        : change(patch, returnsContent, options);
  }

  private CompletionStage<Outcome<F>> renew(Patch.Renewal renewal, boolean returnsContent) {
    long startNanos = System.nanoTime();
    Quorum any = Quorum.DEFAULT;
    var reading =
        new ReadOptions(
            any,
            any,
            any,
            ReadOptions.Flag.DEFAULT,
            ReadOptions.Flag.DEFAULT,
            options.timeout(),
            options.trace());
    return store
        .get(key, reading)
        .thenCompose(read -> {
          Optional<Outcome<F>> known = withoutWrite(renewal, read);
          if (known.isPresent()) return CompletableFuture.completedStage(known.get());
          Duration remaining = options.timeout().minusNanos(System.nanoTime() - startNanos);
          return remaining.toMillis() < 1
              ? CompletableFuture.completedStage(new Unchanged<>(new Refusal.TimedOut()))
              : change(renewal, returnsContent, options.within(remaining));
        });
  }

  /** Empty if the renewal must write. */
  private Optional<Outcome<F>> withoutWrite(Patch.Renewal renewal, ReadOutcome read) {
    if (read instanceof ReadOutcome.NotFound) return Optional.of(new Absent<>());
    if (!(read instanceof ReadOutcome.Found found))
      return Optional.of(new Unchanged<>(((ReadOutcome.Refused) read).why()));
    if (!(found.siblings().versions().get(0).payload() instanceof Value value))
      return Optional.of(new Absent<>());
    PatchResult result = renewal.applyTo(Optional.of(value), ChangeTime.at(store.nowMillis()));
    if (result.value().orElseThrow() != value) return Optional.empty();
    Siblings siblings = found.siblings();
    return Optional.of(
        new Patched<>(result, Revision.of(siblings).number(), siblings.latestTime()));
  }

  private CompletionStage<Outcome<F>> change(
      Patch patch, boolean returnsContent, WriteOptions within) {
    boolean isAlone = patch instanceof Patch.Renewal || !requirements.isEmpty();
    var change =
        new KeyOperation.Change(
            PatchKind.NAME, PatchKind.encode(patch, returnsContent), condition(), isAlone);
    return store
        .change(key, change, within)
        .thenApply(decision ->
            decision instanceof Decision.Changed it
                ? new Patched<>(
                    PatchResult.decode(it.reply()), isAlone ? it.revision() : 0, it.time())
                : outcome(decision.ofWrite()));
  }

  private Condition condition() {
    return requirements.stream().map(Required::condition).reduce(Condition.NONE, Condition::and);
  }

  private boolean isUnsafeRepeat() {
    return options.identity().isRepeat() && !condition().namesOneRevision();
  }

  private Outcome<F> outcome(WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Written written) return new Done<>(written);
    if (outcome instanceof WriteOutcome.NothingToDelete) return new Absent<>();
    WriteOutcome.Refused refused = (WriteOutcome.Refused) outcome;
    if (!(refused.why() instanceof Refusal.ConditionFailed found))
      return refused.why().mayBeApplied() ? new Unknown<>() : new Unchanged<>(refused.why());
    // The earlier attempt may be the reason why the condition of a repeat fails.
    if (options.identity().isRepeat()) return new NotRepeated<>();
    return new Failed<>(firstFailure(found).orElseThrow());
  }

  private Optional<F> firstFailure(Refusal.ConditionFailed found) {
    return requirements.stream()
        .filter(each -> !each.condition().holds(found.revision(), found.modifiedMillis()))
        .map(Required::failure)
        .findFirst();
  }
}
