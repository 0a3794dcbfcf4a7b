package io.gramme.core.ring.claim;

/**
 * A group of successive partitions that breaks a placement rule.
 *
 * @param rule the broken rule
 * @param partition the first partition of the group
 * @param message a description for operators
 * @param avoidable whether the members allow a better assignment. Even if not, a preference list
 *     begins with N distinct nodes, because it skips repeated ones
 */
public record PlacementViolation(Rule rule, int partition, String message, boolean avoidable) {

  /** The placement rules. */
  public enum Rule {
    /** N successive partitions have N distinct owners; with fewer members, all of them. */
    DISTINCT_NODES,
    /** N successive partitions lie in as many zones as possible, distributed evenly. */
    SPREAD_ZONES
  }

  @Override
  public String toString() {
    return message;
  }
}
