package io.gramme.documents.overview;

import java.util.List;
import java.util.Optional;

/**
 * The ring in an overview.
 *
 * @param owners the id of the owner of each partition
 * @param isSettled whether no partition moves
 * @param replicasUp the lowest number of available replicas of a partition
 * @param missingVotes the number of replicas that are not known to vote; empty without a consistent
 *     type
 * @param violations the avoidable faults of the placement, in sentences
 */
public record RingOverview(
    long epoch,
    int partitions,
    int replicas,
    List<String> owners,
    boolean isSettled,
    int replicasUp,
    int partitionsUnderReplicated,
    int partitionsWithoutQuorum,
    Optional<Integer> missingVotes,
    List<String> violations) {

  public RingOverview {
    owners = List.copyOf(owners);
    violations = List.copyOf(violations);
  }
}
