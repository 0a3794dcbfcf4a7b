package io.gramme.api.datatypes;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.KeyValue;
import io.gramme.service.data.Resets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads and updates one key with a convergent data type, or one old counter.
 *
 * @param key a key whose bucket has a data type, or is of the type {@code default}
 * @param properties the properties of its bucket
 */
public record DataTypeKey(KeyValue store, Key key, BucketProperties properties) {

  /** Riak's text, which programs compare. */
  private static final String NEEDS_SIBLINGS = "Counters require bucket property 'allow_mult=true'";

  /** The data type of the key. */
  public DataType type() {
    return properties.dataType().orElse(DataType.COUNTER);
  }

  /** Reads the key. An old counter stays readable if its bucket stops keeping siblings. */
  public CompletionStage<DataTypeRead> read(ReadOptions options) {
    return store.getState(key, options).thenApply(this::outcome);
  }

  private DataTypeRead outcome(ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.NotFound) return new DataTypeRead.NotFound();
    return outcome instanceof ReadOutcome.Found found
        ? outcome(found.siblings(), found.context())
        : new DataTypeRead.Refused(((ReadOutcome.Refused) outcome).why());
  }

  private DataTypeRead outcome(Siblings siblings, Context context) {
    if (siblings.isDeleted()) return new DataTypeRead.Deleted(context);
    if (isOldCounter() && siblings.dataType().isEmpty())
      return new DataTypeRead.Refused(new Refusal.WrongDataType());
    return new DataTypeRead.Found(DataValue.of(type(), siblings.state()), context, siblings);
  }

  /** Updates the key. */
  public CompletionStage<UpdateOutcome> update(RequestedUpdate update) {
    WriteIdentity identity = update.writing().identity();
    if (identity.isRepeat() && !identity.isRaised() && !update.operation().isRepeatable())
      return now(new UpdateOutcome.NotRepeated());
    if (isOldCounter() && !properties.keepsSiblings())
      return now(new UpdateOutcome.NotPermitted(NEEDS_SIBLINGS));
    return apply(update);
  }

  /** The parsed operation is many times larger than its bytes, so no later step refers to it. */
  private CompletionStage<UpdateOutcome> apply(RequestedUpdate update) {
    boolean isRepeatable = update.operation().isRepeatable();
    boolean returnsValue = update.returnsValue();
    ReadOptions reading = update.reading();
    return send(update)
        .thenCompose(outcome -> {
          if (outcome instanceof WriteOutcome.Written written)
            return returnsValue
                ? value(written, reading)
                : now(new UpdateOutcome.Applied(written.raiseTo()));
          return now(
              outcome instanceof WriteOutcome.Refused refused
                  ? new UpdateOutcome.Refused(refused.why(), isRepeatable)
                  : new UpdateOutcome.Applied(Optional.empty()));
        });
  }

  private CompletionStage<WriteOutcome> send(RequestedUpdate update) {
    Operation operation = update.operation();
    return update.seen().isEmpty() && operation.isRemoving()
        ? store.update(key, update.reading(), operation, update.writing())
        : new Resets(store, key, update.writing())
            .update(update.seen().orElse(Context.NONE), operation, update.reading());
  }

  /**
   * The value after an update: what a quorum returns, merged with what the coordinating replica has
   * written. That replica alone may be stale.
   */
  private CompletionStage<UpdateOutcome> value(WriteOutcome.Written written, ReadOptions reading) {
    return store
        .getState(key, reading)
        .thenApply(outcome -> {
          if (!(outcome instanceof ReadOutcome.Found found))
            return new UpdateOutcome.Returned(
                outcome(written.siblings(), written.context()), false, written.raiseTo());
          Siblings siblings = found.siblings().merge(written.siblings());
          Context context = new Context(siblings.context(), found.context().fastest());
          return new UpdateOutcome.Returned(outcome(siblings, context), true, written.raiseTo());
        });
  }

  private boolean isOldCounter() {
    return properties.dataType().isEmpty();
  }

  private static CompletionStage<UpdateOutcome> now(UpdateOutcome outcome) {
    return CompletableFuture.completedStage(outcome);
  }
}
