package io.gramme.service.data;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.datatypes.StateAsValue;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.WriteOutcome;

/**
 * Riak's old counters: states of {@link DataType#COUNTER} under ordinary keys of the type {@code
 * default}.
 */
public final class OldCounters {

  private OldCounters() {}

  /** Whether keys of a bucket can be old counters. */
  public static boolean canBeIn(Bucket bucket) {
    return bucket.type().equals(Bucket.DEFAULT_TYPE);
  }

  /** What {@link KeyValue#get} returns for an outcome of {@link KeyValue#getState}. */
  public static ReadOutcome asValue(Key key, ReadOutcome outcome) {
    if (!(outcome instanceof ReadOutcome.Found found) || !isOldCounter(key, found.siblings()))
      return outcome;
    Context context = isState(found.siblings()) ? found.context().ofOldCounter() : found.context();
    return new ReadOutcome.Found(
        StateAsValue.ofCounter(found.siblings()), context, found.holders());
  }

  static WriteOutcome asValue(Key key, WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Written written && isOldCounter(key, written.siblings())
        ? new WriteOutcome.Written(StateAsValue.ofCounter(written.siblings()), written.context())
        : outcome;
  }

  /** Whether there is a state, and no value beside it. */
  static boolean isState(Siblings siblings) {
    return siblings.dataType().isPresent() && !siblings.hasOrdinaryValue();
  }

  private static boolean isOldCounter(Key key, Siblings siblings) {
    return siblings.dataType().isPresent() && canBeIn(key.bucket());
  }
}
