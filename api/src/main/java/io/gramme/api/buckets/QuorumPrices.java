package io.gramme.api.buckets;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.quorum.Quorum;
import java.util.ArrayList;
import java.util.List;

/**
 * The guarantees that a change of {@code n_val} or of the quorums gives up.
 *
 * @param isNew whether the change creates a type, which has no keys yet
 */
record QuorumPrices(BucketProperties before, BucketProperties after, boolean isNew) {

  List<String> sentences() {
    List<String> prices = new ArrayList<>();
    if (after.isConsistent()) return prices;
    if (least(after, "w", "pw") == 1 && least(before, "w", "pw") > 1)
      prices.add("a write is acknowledged when one node has it, and is lost with that node's disk");
    if (canMissWrites(after) && !canMissWrites(before))
      prices.add("r + w does not exceed n_val, so a read can miss an acknowledged write");
    if (!isNew && after.replicas() != before.replicas())
      prices.add(
          "after a change of n_val, reads and conditions can miss an earlier write until all"
              + " replicas have it");
    return prices;
  }

  private static boolean canMissWrites(BucketProperties properties) {
    return least(properties, "r", "pr") + least(properties, "w", "pw") <= properties.replicas();
  }

  /** The number of replicas that a request needs under both quorums. */
  private static int least(BucketProperties properties, String ofAll, String ofPrimaries) {
    int n = properties.replicas();
    return Math.max(
        1,
        Math.max(
            properties.quorum(ofAll).or(Quorum.QUORUM).among(n),
            properties.quorum(ofPrimaries).or(Quorum.QUORUM).among(n)));
  }
}
