package io.gramme.core.ring;

/**
 * The keys of a partition that a node gains, by their number of replicas. A node stores a key if
 * its position in the preference list is below the key's number of replicas. A move from position s
 * to position t therefore adds the keys with t + 1 to s replicas.
 *
 * @param minReplicas at least 1, inclusive
 * @param maxReplicas inclusive; {@link Integer#MAX_VALUE} if the node had no position
 */
public record ReplicaCountRange(int minReplicas, int maxReplicas) {

  /** Rejects an empty range. */
  public ReplicaCountRange {
    if (minReplicas < 1 || maxReplicas < minReplicas)
      throw new IllegalArgumentException(
          "range of " + minReplicas + " to " + maxReplicas + " replicas is empty");
  }

  /** Whether the range includes keys with this number of replicas. */
  public boolean has(int replicas) {
    return replicas >= minReplicas && replicas <= maxReplicas;
  }
}
