package io.gramme.service.query;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.index.IndexName;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Finds out which members have built the declared indexes of a bucket. Thread-safe. */
@FunctionalInterface
public interface IndexBuilds {

  /**
   * The members that do not serve queries of an index.
   *
   * @param building those that have not built its declaration yet
   * @param unreachable those that have not responded
   * @param isBuilt whether every later query with the R of the bucket is complete or fails: no
   *     member builds, and the unreachable ones, which may lack the declaration, cannot answer
   *     among themselves
   */
  record Progress(List<NodeId> building, List<NodeId> unreachable, boolean isBuilt) {}

  /** Asks all members about one declared index. The stage completes normally, within seconds. */
  CompletionStage<Progress> of(Bucket bucket, IndexName index, BucketProperties properties);
}
