package io.gramme.simulation.values;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import java.util.Optional;

/**
 * One key of a history, with the properties of its bucket.
 *
 * @param number number of the key, from 0
 * @param type convergent data type of the key, if it has one
 * @param lifetime lifetime of its values
 */
record Item(
    int number,
    Key key,
    int partition,
    BucketSettings settings,
    Optional<DataType> type,
    Lifetime lifetime) {

  /**
   * The properties of a bucket, and the quorums of its requests.
   *
   * @param replicas N at the start
   * @param read R
   * @param write W
   * @param synced number of replicas that sync before they acknowledge, whatever the durability
   * @param isStrict whether only primaries serve requests
   */
  record BucketSettings(
      String bucket,
      int replicas,
      int read,
      int write,
      Reconciliation reconciliation,
      Durability durability,
      int synced,
      boolean isStrict) {

    /** Whether reads must return all writes that were acknowledged before. */
    boolean guaranteesReadYourWrites() {
      return isStrict && read + write > replicas && durability == Durability.SYNC;
    }

    boolean keepsSiblings() {
      return reconciliation == Reconciliation.KEEP_SIBLINGS;
    }

    /** A bucket like this one for convergent data types, whose siblings are never discarded. */
    BucketSettings forDataTypes() {
      return new BucketSettings(
          bucket + "-typed",
          replicas,
          read,
          write,
          Reconciliation.KEEP_SIBLINGS,
          durability,
          synced,
          isStrict);
    }
  }
}
