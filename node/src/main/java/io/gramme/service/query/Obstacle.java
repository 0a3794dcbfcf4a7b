package io.gramme.service.query;

import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;

/** The reason why a replica does not count for a query. */
public enum Obstacle {
  UNREACHABLE("unreachable"),
  SILENT("no response in time"),
  STARTING("still starting"),
  BUILDING("indexes are still being built"),
  UNVERIFIED("data may be missing until anti-entropy has compared the replicas"),
  RING_CHANGED("a later ring than this node knows"),
  OVERLOADED("too many scans wait"),
  DISK("the store failed or is damaged"),
  LIMIT_EXCEEDED("a value exceeds the limits of the index"),
  TERM_TOO_LONG("a term is too long for term_regex");

  private final String text;

  Obstacle(String text) {
    this.text = text;
  }

  /** The obstacle of a replica that has rejected a search. */
  static Obstacle of(Reason why) {
    return switch (why) {
      case INDEXES_INCOMPLETE -> BUILDING;
      case UNVERIFIED -> UNVERIFIED;
      case RING_CHANGED -> RING_CHANGED;
      case RING_BEHIND -> STARTING;
      case DEADLINE_PASSED -> SILENT;
      case ANSWER_TOO_LARGE -> TERM_TOO_LONG;
      case OVERLOADED -> OVERLOADED;
      default -> DISK;
    };
  }

  /** The cause, for clients. */
  String text() {
    return text;
  }
}
