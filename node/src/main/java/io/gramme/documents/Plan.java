package io.gramme.documents;

import java.util.List;

/**
 * {@code GET /admin/plan}: the result of the staged changes.
 *
 * @param plan the id for the commit
 * @param epoch of the planned ring
 * @param changes the staged changes in words
 * @param bytes the size of all moves
 * @param violations the placement rules that another assignment could keep
 * @param refusals the reasons why only a forced commit is possible, or none at all
 * @param risks the consequences of a forced commit
 */
public record Plan(
    String plan,
    long epoch,
    List<String> changes,
    List<Move> moves,
    long bytes,
    List<Balance> nodes,
    long etaSeconds,
    List<String> violations,
    List<String> refusals,
    List<String> risks,
    List<String> warnings) {

  /** The first words of each sentence about the guarantee of consistent types. */
  public static final String CONSISTENT_TYPES = "consistent types";

  /** The transfer of one replica. */
  public record Move(int partition, String from, String to, long bytes) {}

  /** The partitions that a node owns and should own, before and after the commit. */
  public record Balance(
      String id,
      int partitions,
      double ideal,
      int partitionsAfter,
      double idealAfter,
      long bytesIn,
      long bytesOut) {}
}
