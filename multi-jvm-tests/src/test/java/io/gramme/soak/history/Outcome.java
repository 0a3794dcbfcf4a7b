package io.gramme.soak.history;

/** What a client can conclude from the end of its request. */
public enum Outcome {
  /** The node returned the result of a read, or acknowledged a write. */
  SUCCEEDED,
  /** The condition of a consistent write does not hold: 412. */
  CONFLICT,
  /** The delete of a consistent key, or a request for a session, finds no value: 404. */
  NOT_FOUND,
  /** The consumer of a feed must resynchronize: 410. */
  GONE,
  /**
   * The request has no effect: the port was closed, or the node asked to repeat an increment or a
   * consistent write.
   */
  REJECTED,
  /** The node returned an error. A write can have taken effect. */
  FAILED,
  /** No response arrived. A write can take effect at any later time. */
  UNKNOWN,
  /** The response is not one that the API permits for a valid request, such as 400 or 500. */
  INVALID;

  /** Whether a write with this outcome can take effect. */
  public boolean mayHaveEffect() {
    return switch (this) {
      case SUCCEEDED, FAILED, UNKNOWN, INVALID -> true;
      case CONFLICT, NOT_FOUND, GONE, REJECTED -> false;
    };
  }
}
