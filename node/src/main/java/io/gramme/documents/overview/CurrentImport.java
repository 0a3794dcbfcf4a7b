package io.gramme.documents.overview;

import java.util.Optional;

/**
 * The import of a backup through a member. Without an import, all components are empty.
 *
 * @param partitions the number of complete partitions
 * @param etaSeconds the remaining time, if it is known
 */
public record CurrentImport(
    Optional<Integer> partitions, Optional<Integer> partitionsTotal, Optional<Long> etaSeconds) {

  public static final CurrentImport NONE =
      new CurrentImport(Optional.empty(), Optional.empty(), Optional.empty());

  /** An import in progress. */
  public static CurrentImport of(int partitions, int total, Optional<Long> etaSeconds) {
    return new CurrentImport(Optional.of(partitions), Optional.of(total), etaSeconds);
  }

  public boolean isRunning() {
    return partitionsTotal.filter(total -> total > 0).isPresent();
  }
}
