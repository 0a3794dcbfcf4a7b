package io.gramme.core.model;

/**
 * The content of a key with a convergent data type.
 *
 * @param type data type of the key
 * @param exists whether the key exists; a deleted key may still wait for writes that it removes
 * @param state encoded content
 * @param expiry end of the state. A state that is written without existing is a delete, which has
 *     no end
 * @param followsDelete whether a state with an end supersedes a delete, or another version that
 *     could outlast it. Its version must then stay until it is reaped, or deleted content could
 *     return. Such a state stems from an import or from an earlier release, or follows one that
 *     does
 */
public record DataTypeState(
    DataType type, boolean exists, Blob state, Expiry expiry, boolean followsDelete)
    implements Payload {

  public DataTypeState {
    if (expiry instanceof Expiry.After)
      throw new IllegalArgumentException("a state has a lifetime instead of an expiry time");
    followsDelete &= expiry instanceof Expiry.At;
  }

  /** A state without an end. */
  public DataTypeState(DataType type, boolean exists, Blob state) {
    this(type, exists, state, Expiry.NEVER, false);
  }

  /** The form of an expired state. Unlike a delete, it removes nothing from other states. */
  public DataTypeState emptied() {
    return new DataTypeState(type, false, Blob.EMPTY, expiry, followsDelete);
  }

  /** Whether this is the form that {@link #emptied} returns. */
  public boolean isEmptied() {
    return !exists && expiry instanceof Expiry.At;
  }

  @Override
  public long memoryBytes() {
    return state.size();
  }
}
