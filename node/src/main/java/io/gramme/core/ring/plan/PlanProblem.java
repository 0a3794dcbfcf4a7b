package io.gramme.core.ring.plan;

/**
 * A reason not to commit a plan.
 *
 * @param kind the type of problem
 * @param message a description for operators, with a remedy
 * @param risk the possible consequence of a forced commit, or the reason why it cannot be forced
 */
public record PlanProblem(Kind kind, String message, String risk) {

  /** The types of problems. */
  public enum Kind {
    /** The staged changes do not change the ring. */
    NOTHING_TO_DO(false),
    /** A change affects a node that is not a member. */
    UNKNOWN_NODE(false),
    /** A node that is to join or to replace another is already a member. */
    ALREADY_A_MEMBER(false),
    /** A capacity, a zone or the number of members is invalid. */
    OUT_OF_RANGE(false),
    /** The ring would have no members. */
    NOBODY_LEFT(false),
    /** Too many forced changes are unfinished. */
    TOO_MANY_UNDER_WAY(false),
    /** A participant does not answer. */
    UNREACHABLE(true),
    /** A node that is to join or to replace another does not answer. */
    NEWCOMER_UNREACHABLE(true),
    /** A participant uses another ring version. */
    OTHER_RING(true),
    /** Partitions are still moving. */
    STILL_MOVING(true),
    /** A reachable member would be removed without a transfer. */
    STILL_ANSWERS(true),
    /** A node would leave before it has delivered its hints. */
    HINTS(true),

    /** All replicas of a partition would be lost. */
    LAST_COPIES(true),
    /** The target breaks a placement rule that another assignment could keep. */
    PLACEMENT(true),
    /** The remaining members would be too few for the quorums of a bucket. */
    QUORUM(true),
    /** A node would receive more data than its disk can store. */
    DISK(true),
    /** The ring would have too many members for its change feeds. */
    FEEDS(true);

    private final boolean canBeForced;

    Kind(boolean canBeForced) {
      this.canBeForced = canBeForced;
    }

    /** Whether an operator can override the problem. */
    public boolean canBeForced() {
      return canBeForced;
    }
  }

  /** Whether an operator can override the problem. */
  public boolean canBeForced() {
    return kind.canBeForced();
  }

  @Override
  public String toString() {
    return message;
  }
}
