package io.gramme.bench.soak.history;

/** What a client can conclude from the end of its request. */
public enum Outcome {
  /** The node returned the result of a read, or acknowledged a write. */
  SUCCEEDED,
  /** The request has no effect: the port was closed, or the node asked to repeat an increment. */
  REJECTED,
  /** The node returned an error. A write can have taken effect. */
  FAILED,
  /** No response arrived. A write can take effect at any later time. */
  UNKNOWN,
  /** The response is not one that the API permits for a valid request, such as 400 or 500. */
  INVALID
}
