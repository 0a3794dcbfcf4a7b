package io.gramme.documents;

import java.util.List;

/**
 * {@code GET /admin/consistency}: how often a read misses the latest acknowledged write.
 *
 * @param afterMillis the times between a write and a read
 * @param byNVal the estimates for each number of replicas that has samples
 */
public record Consistency(List<Long> afterMillis, List<Estimate> byNVal) {

  /**
   * The estimates for one number of replicas.
   *
   * @param reads the number of sampled reads
   * @param writes the number of sampled writes
   */
  public record Estimate(int nVal, int reads, int writes, List<Quorums> quorums) {}

  /**
   * The estimate for one pair of quorums.
   *
   * @param stale the share of stale reads after each of the times, from 0 to 1
   */
  public record Quorums(int r, int w, List<Double> stale) {}
}
