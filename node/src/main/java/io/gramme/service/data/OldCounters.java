package io.gramme.service.data;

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
    return outcome instanceof ReadOutcome.Found found && isOldCounter(key, found.siblings())
        ? found.showing(StateAsValue.ofCounter(found.siblings()))
        : outcome;
  }

  static WriteOutcome asValue(Key key, WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Written written && isOldCounter(key, written.siblings())
        ? new WriteOutcome.Written(StateAsValue.ofCounter(written.siblings()), written.context())
        : outcome;
  }

  private static boolean isOldCounter(Key key, Siblings siblings) {
    return siblings.dataType().isPresent() && canBeIn(key.bucket());
  }
}
