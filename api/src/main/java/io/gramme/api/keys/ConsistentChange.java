package io.gramme.api.keys;

import io.gramme.core.causality.Context;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.Condition;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.KeyValue;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A write or a delete of a key in a consistent type. Its conditions and its effect are atomic.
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
          ? new Context(written.siblings().seen(), "")
          : written.context();
    }
  }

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

  private Condition condition() {
    return requirements.stream().map(Required::condition).reduce(Condition.NONE, Condition::and);
  }

  private boolean isUnsafeRepeat() {
    return options.identity().isRepeat() && !condition().namesOneRevision();
  }

  private Outcome<F> outcome(WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Written written) return new Done<>(written);
    if (!(outcome instanceof WriteOutcome.Refused refused)) return new Absent<>();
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
