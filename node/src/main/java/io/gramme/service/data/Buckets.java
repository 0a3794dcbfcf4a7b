package io.gramme.service.data;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.RequestFailure;
import io.gramme.documents.RestoreMark;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;

/**
 * Reads and changes the properties of buckets and bucket types. Thread-safe.
 *
 * <p>This node stores a change on disk and sends it to all reachable nodes before the stage
 * completes. Gossip distributes it to the others.
 */
public interface Buckets {

  /** The result of a change. */
  enum Changed {
    /** All reachable nodes have stored the change. */
    DONE,
    /** The type to create exists. Nothing was changed. */
    EXISTS,
    /** The properties of all buckets would exceed their limit. Nothing was changed. */
    TOO_MANY,
    /** The resets of the last day leave no room for a further bucket. Nothing was changed. */
    TOO_MANY_RESETS,
    /** The removal of a further index needs all members. Nothing was changed. */
    TOO_MANY_REMOVALS,
    /** The journal cannot encode the change. Nothing was changed. */
    NOT_ENCODABLE,
    /** The journal could not write the change. */
    WRITE_FAILED,
    /** The disk has too little free space. Nothing was changed. */
    DISK_FULL,
    /** The disk did not respond in time. The change may still take effect. */
    TIMED_OUT
  }

  /** The result of a change of the {@link RestoreMark}. */
  enum Marked {
    DONE,
    /** The ring has another mark. Nothing was changed. */
    OTHER_MARK,
    /** A member may lack the mark, or would ignore it. The change may still take effect. */
    UNCONFIRMED
  }

  /** How far a restore into the ring is. */
  RestoreMark restoreMark();

  /** Replaces that mark. A mark that closes the ring for a check needs all members. Idempotent. */
  CompletionStage<Marked> mark(RestoreMark from, RestoreMark to);

  /** The properties of a bucket; empty if its type does not exist. */
  Optional<BucketProperties> of(Bucket bucket);

  /** The properties of a type; empty if it does not exist. */
  Optional<BucketProperties> ofType(String type);

  /**
   * Changes some properties of a bucket.
   *
   * @param change valid properties, see {@link io.gramme.cluster.buckets.PropertyRules}
   */
  CompletionStage<Changed> change(Bucket bucket, Map<String, Object> change);

  /**
   * The buckets that have properties of their own, also without keys, each with these properties.
   */
  Map<Bucket, Map<String, Object>> ownProperties();

  /** The properties that are set for a bucket itself. */
  Map<String, Object> ownProperties(Bucket bucket);

  /** The names of all types. */
  SortedSet<String> types();

  /**
   * Creates a type. Of several requests at this node, only the first has an effect.
   *
   * @param type a valid name, see {@link Bucket#isTypeName}
   * @param values valid properties
   */
  CompletionStage<Changed> createType(String type, Map<String, Object> values);

  /**
   * Changes some properties of a type and of all its buckets without own values.
   *
   * @param type the name of an existing type
   * @param change valid properties
   */
  CompletionStage<Changed> changeType(String type, Map<String, Object> change);

  /** The number of members of the ring. */
  int members();

  /** The requests that fail in a bucket with these properties although all members are healthy. */
  Set<RequestFailure> failuresOf(BucketProperties properties);

  /** Whether a majority may have changed properties without this node. */
  boolean isBehind();

  /**
   * Whether partitions move to new replicas. That prevents a new consistent type, and an {@code
   * n_val} that rises above the N of the ring.
   */
  boolean hasMovingPartitions();

  /** The N of the ring, which is that of every consistent type. */
  int ringReplicas();

  /** Resets a bucket to the properties of its type. */
  CompletionStage<Changed> reset(Bucket bucket);
}
