package io.gramme.api.keys;

import io.gramme.core.causality.Context;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.Check;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.KeyValue;
import io.gramme.service.data.Resets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A write or a delete of a key in an ordinary type.
 *
 * @param own the context that the client has sent
 * @param reading the options of the read before a delete, and the quorums of a condition
 */
public record KeyChange(
    KeyValue store, Key key, Optional<Context> own, ReadOptions reading, WriteOptions writing) {

  /** One check of a client, and what the client receives if it does not hold. */
  public record Required<F>(Check check, F failure) {}

  /** The outcome of a change with a condition. */
  public sealed interface Outcome<F> {}

  /** The condition does not hold, and nothing was changed. */
  public record Failed<F>(F failure) implements Outcome<F> {}

  /** Any other outcome. */
  public record Attempted<F>(WriteOutcome outcome) implements Outcome<F> {}

  /** Writes a value, without a read. */
  public CompletionStage<WriteOutcome> put(Value value) {
    return store.put(key, own.orElse(Context.NONE), value, writing);
  }

  /** Deletes what the client has read or, without a context, what a read returns now. */
  public CompletionStage<WriteOutcome> delete() {
    return own.isPresent()
        ? new Resets(store, key, writing).delete(own.get(), reading)
        : store.delete(key, reading, writing);
  }

  /**
   * Writes a value or a tombstone if all checks hold. It replaces all siblings, so a context must
   * cover them.
   *
   * @param uncovered the failure if it does not
   */
  public <F> CompletionStage<Outcome<F>> writeIf(
      List<Required<F>> requirements, F uncovered, Payload payload) {
    List<Required<F>> all = new ArrayList<>(requirements);
    if (!store.isLastWriteWins(key))
      own.ifPresent(it -> all.add(new Required<>(new Check.Covered(it.seen()), uncovered)));
    var write = new ConditionalWrite(all.stream().map(Required::check).toList(), payload);
    return store
        .writeIf(key, write, reading, writing)
        .thenApply(outcome ->
            outcome instanceof WriteOutcome.Refused it
                    && it.why() instanceof Refusal.CheckFailed failed
                ? new Failed<>(all.get(failed.index()).failure())
                : new Attempted<>(outcome));
  }
}
