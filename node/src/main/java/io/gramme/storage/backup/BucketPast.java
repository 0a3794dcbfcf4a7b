package io.gramme.storage.backup;

import io.gramme.model.NodeId;
import java.util.Set;

/**
 * What is known about the past of a bucket or type. A higher {@code n_val} adds replicas that are
 * empty until anti-entropy fills them.
 *
 * @param createdMillis when the type was created or the bucket first received properties, in
 *     milliseconds since 1970; 0 for a built-in type
 * @param lowestReplicas the lowest {@code n_val} with which keys may have been written
 * @param filled the added replicas that have received keys of that time
 * @param isChecked false if the number is an assumption, because nobody has read the backups
 */
public record BucketPast(
    long createdMillis, int lowestReplicas, Set<Replica> filled, boolean isChecked) {

  /** The past of a bucket whose {@code n_val} was never lower. */
  static final BucketPast UNCHANGED = new BucketPast(0, Integer.MAX_VALUE, Set.of(), true);

  /** The past of a bucket that may have had any {@code n_val}. */
  static final BucketPast UNKNOWN = new BucketPast(0, 1, Set.of(), false);

  /** A partition on a node. */
  public record Replica(NodeId node, int partition) {}

  public BucketPast {
    filled = Set.copyOf(filled);
  }
}
