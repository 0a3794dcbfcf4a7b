package io.gramme.repair.antientropy;

/** One of the two replicas of a session. */
public enum Side {
  /** The replica of this node. */
  HERE,
  /** The replica of the peer. */
  THERE;

  public Side other() {
    return this == HERE ? THERE : HERE;
  }
}
