package io.gramme.core.model;

/**
 * The content of a key with a convergent data type.
 *
 * @param type data type of the key
 * @param exists whether the key exists; a deleted key may still wait for writes that it removes
 * @param state encoded content
 */
public record DataTypeState(DataType type, boolean exists, Blob state) implements Payload {

  @Override
  public long memoryBytes() {
    return state.size();
  }
}
