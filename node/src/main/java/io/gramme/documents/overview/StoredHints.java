package io.gramme.documents.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import java.util.Map;

/**
 * The hints that a member stores.
 *
 * @param bytesLimit 0 if it is unknown
 * @param targets by the id of the target
 * @param pendingRanges the number of partitions that need a range repair
 * @param repairTargets the ids of the members that need these repairs
 * @param isCounting whether the member still counts the hints of earlier starts
 */
public record StoredHints(
    long bytes,
    long bytesLimit,
    Map<String, Target> targets,
    long pendingRanges,
    @JsonInclude(Include.NON_EMPTY) List<String> repairTargets,
    @JsonInclude(Include.NON_DEFAULT) boolean isCounting) {

  private static final int PERCENT = 100;
  private static final int NEAR_LIMIT_PERCENT = 80;

  /**
   * The number and the size of the hints for one target.
   *
   * @param isTransient whether all are younger than a minute, and from a time in which the target
   *     was reachable. An overload keeps causing such hints
   */
  public record Target(
      long hints, long bytes, @JsonInclude(Include.NON_DEFAULT) boolean isTransient) {}

  public StoredHints {
    targets = Map.copyOf(targets);
    repairTargets = List.copyOf(repairTargets);
  }

  /** Whether hints or range repairs may wait for a member. */
  public boolean waitFor(String id) {
    return isCounting || target(id).hints() > 0 || repairTargets.contains(id);
  }

  /** The hints for a member. */
  public Target target(String id) {
    return targets.getOrDefault(id, new Target(0, 0, false));
  }

  /** The used share of the storage for hints; 0 if the limit is unknown. */
  public long usedPercent() {
    return bytesLimit == 0 ? 0 : bytes * PERCENT / bytesLimit;
  }

  public boolean isNearLimit() {
    return usedPercent() >= NEAR_LIMIT_PERCENT;
  }
}
