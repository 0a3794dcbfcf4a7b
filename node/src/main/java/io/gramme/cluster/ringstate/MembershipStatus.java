package io.gramme.cluster.ringstate;

/**
 * Whether this node belongs to a ring and may serve requests.
 *
 * @param message a description for operators. For a member it is empty, unless the node reaches no
 *     other member, and a seed belongs to another ring
 */
public record MembershipStatus(Kind kind, String message) {

  /** The possible states. */
  public enum Kind {
    /** The node has no ring. It waits until a ring is created with it, or until it may join one. */
    NO_RING,
    /** The node participates in its ring. */
    MEMBER,
    /** The node has a ring, but does not participate in it. */
    NOT_A_MEMBER,
    /** A peer rejects this node, so it must not serve requests. */
    REFUSED
  }

  /** The state before the ring was read from disk. */
  public static final MembershipStatus UNKNOWN =
      new MembershipStatus(Kind.NO_RING, "the ring has not been read from disk yet");

  /**
   * The state while {@link io.gramme.cluster.liveness.DiskCheck} compares the data with other
   * members.
   */
  public static final MembershipStatus COMPARING =
      new MembershipStatus(
          Kind.REFUSED, "this node is starting: it compares its data with the other members");

  /** Whether the ring has another process with the id of this node. */
  public boolean isRejected() {
    return kind == Kind.REFUSED && !equals(COMPARING);
  }

  /** Whether the node may serve requests. */
  public boolean mayServe() {
    return kind == Kind.MEMBER;
  }
}
