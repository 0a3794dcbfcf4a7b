package io.gramme.core.model;

/**
 * An update of a convergent data type, on its way to the replica that coordinates it. That replica
 * stores the resulting {@link DataTypeState}, so no version contains an update.
 *
 * @param type data type of the key
 * @param operation encoded operation
 * @param isRepeatable whether the result is the same if the operation is applied twice
 * @param lifetime time for which the key lives at least, from the time of the new version; never
 *     {@link Lifetime#DEFAULT}
 */
public record DataTypeUpdate(DataType type, Blob operation, boolean isRepeatable, Lifetime lifetime)
    implements Payload {

  public DataTypeUpdate {
    if (lifetime.equals(Lifetime.DEFAULT))
      throw new IllegalArgumentException("an update lacks the lifetime of its bucket");
  }

  /** An update without a lifetime. */
  public DataTypeUpdate(DataType type, Blob operation, boolean isRepeatable) {
    this(type, operation, isRepeatable, Lifetime.ENDLESS);
  }

  /** The update with another lifetime. */
  public DataTypeUpdate lasting(Lifetime other) {
    return lifetime.equals(other) ? this : new DataTypeUpdate(type, operation, isRepeatable, other);
  }

  @Override
  public long memoryBytes() {
    return operation.size();
  }
}
