package io.gramme.documents.overview;

import java.util.List;

/**
 * The ring in an overview.
 *
 * @param owners the id of the owner of each partition
 * @param isSettled whether no partition moves
 * @param replicasUp the lowest number of available replicas of a partition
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
    List<String> violations) {

  public RingOverview {
    owners = List.copyOf(owners);
    violations = List.copyOf(violations);
  }
}
