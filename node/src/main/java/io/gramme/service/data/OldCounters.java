package io.gramme.service.data;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Decides whether the ring may write Riak's old counters: states of {@link DataType#COUNTER} under
 * ordinary keys of the type {@code default}.
 *
 * <p>The first write creates a bucket type with a data type. Every version that reads such states
 * then keeps out the versions that would delete them as damaged. A property of {@code default}
 * would not do that, and could replace a concurrent change of that type.
 */
public record OldCounters(Buckets buckets) {

  /** The type that exists once the ring has old counters. They are not stored in it. */
  public static final String MARKING_TYPE = "gramme-counters";

  /**
   * The reason why the ring must not write an old counter now.
   *
   * @param isTemporary whether a retry can succeed without an operator
   */
  public record Obstacle(String sentence, boolean isTemporary) {}

  /** Whether keys of a bucket can be old counters. */
  public static boolean canBeIn(Bucket bucket) {
    return bucket.type().equals(Bucket.DEFAULT_TYPE);
  }

  /**
   * Prepares the ring for one write; empty if it may follow. Each write asks, because a member can
   * go back to an earlier version at any time.
   */
  public CompletionStage<Optional<Obstacle>> obstacle() {
    boolean isInUse = isMarked();
    List<String> members = buckets.membersWithoutOldCounters(isInUse);
    if (!members.isEmpty()) return CompletableFuture.completedStage(Optional.of(lacking(members)));
    if (isInUse) return CompletableFuture.completedStage(Optional.empty());
    return buckets
        .createType(MARKING_TYPE, BucketProperties.ownOf(DataType.COUNTER))
        .thenApply(changed -> isMarked() ? Optional.empty() : Optional.of(notMarked(changed)));
  }

  private boolean isMarked() {
    return buckets.ofType(MARKING_TYPE).flatMap(BucketProperties::dataType).isPresent();
  }

  private static Obstacle lacking(List<String> members) {
    return new Obstacle(
        "these members have a version without old counters, or an unknown one; upgrade or start"
            + " them: "
            + String.join(", ", members),
        false);
  }

  private static Obstacle notMarked(Buckets.Changed changed) {
    String need = "the first old counter creates the bucket type " + MARKING_TYPE + ", but ";
    return switch (changed) {
      case EXISTS -> new Obstacle(need + "it exists without a datatype", false);
      case TOO_MANY -> new Obstacle(need + "all buckets together have too many properties", false);
      case DISK_FULL -> new Obstacle(need + "the disk of this node is full", true);
      case DONE, NOT_ENCODABLE, WRITE_FAILED, TIMED_OUT ->
          new Obstacle(need + "this node has not stored it", true);
    };
  }
}
