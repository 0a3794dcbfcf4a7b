package io.gramme.request.consensus;

import io.gramme.core.model.Payload;

/** What a request does with a consistent key. */
public sealed interface KeyOperation {

  /** The size of the value that the request holds. */
  long bytes();

  /** Returns the current version. */
  record Read() implements KeyOperation {
    @Override
    public long bytes() {
      return 0;
    }
  }

  /**
   * Replaces the current version if the condition holds.
   *
   * @param payload a value, or a tombstone for a delete
   */
  record Write(Condition condition, Payload payload) implements KeyOperation {
    @Override
    public long bytes() {
      return payload.memoryBytes();
    }
  }
}
