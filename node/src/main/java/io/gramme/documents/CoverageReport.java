package io.gramme.documents;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * What the backups of some members cover: {@code coverage} in {@code GET /admin/backups}.
 *
 * @param isComplete whether they contain a replica of every partition of every bucket
 * @param partitions the number of partitions of the ring
 * @param sentences all this as text for operators
 */
public record CoverageReport(
    boolean isComplete,
    int partitions,
    List<String> membersWithoutBackup,
    List<Gap> gaps,
    List<String> sentences) {

  /**
   * Partitions that the backups do not cover.
   *
   * @param buckets the buckets and types that lack them, as text for operators
   */
  public record Gap(
      String cause,
      @JsonProperty("n_val") int replicas,
      List<String> buckets,
      List<Integer> partitions) {}
}
