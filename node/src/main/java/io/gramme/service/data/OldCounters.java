package io.gramme.service.data;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;

/**
 * Riak's old counters: states of {@link DataType#COUNTER} under ordinary keys of the type {@code
 * default}. A write of one needs {@link MarkedFeature#OLD_COUNTERS}.
 */
public final class OldCounters {

  private OldCounters() {}

  /** Whether keys of a bucket can be old counters. */
  public static boolean canBeIn(Bucket bucket) {
    return bucket.type().equals(Bucket.DEFAULT_TYPE);
  }
}
