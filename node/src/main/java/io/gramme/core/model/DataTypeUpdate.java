package io.gramme.core.model;

/**
 * An update of a convergent data type, on its way to the replica that coordinates it. That replica
 * stores the resulting {@link DataTypeState}, so no version contains an update.
 *
 * @param type data type of the key
 * @param operation encoded operation
 * @param isRepeatable whether the result is the same if the operation is applied twice
 */
public record DataTypeUpdate(DataType type, Blob operation, boolean isRepeatable)
    implements Payload {

  @Override
  public long memoryBytes() {
    return operation.size();
  }
}
