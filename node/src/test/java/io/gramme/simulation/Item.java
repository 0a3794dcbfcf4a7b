package io.gramme.simulation;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import java.util.Optional;

/**
 * One key of a history, with the properties of its bucket.
 *
 * @param number number of the key, from 0
 * @param type convergent data type of the key, if it has one
 * @param expiry expiry of its values
 */
record Item(
    int number,
    Key key,
    int partition,
    BucketSettings settings,
    Optional<DataType> type,
    Expiry expiry) {

  /** The key with a convergent data type, whose siblings are never discarded. */
  Item as(DataType other) {
    return new Item(
        number, key, partition, settings.keepingSiblings(), Optional.of(other), Expiry.NEVER);
  }

  /**
   * The properties of a bucket.
   *
   * @param replicas N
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

    /** The replication policy with the current number of replicas. */
    ReplicationPolicy policy(int now) {
      return new ReplicationPolicy(now, reconciliation);
    }

    boolean keepsSiblings() {
      return reconciliation == Reconciliation.KEEP_SIBLINGS;
    }

    private BucketSettings keepingSiblings() {
      return new BucketSettings(
          bucket,
          replicas,
          read,
          write,
          Reconciliation.KEEP_SIBLINGS,
          durability,
          synced,
          isStrict);
    }
  }

  @Override
  public String toString() {
    return key.path();
  }
}
