package io.gramme.client;

/**
 * Estimates how many distinct texts were added, in a bucket type with the data type {@code hll} (a
 * HyperLogLog). Thread-safe.
 */
public final class RemoteSketch {

  private final DataTypeOperations operations;

  RemoteSketch(DataTypeOperations operations) {
    this.operations = operations;
  }

  /** The same sketch, whose reads reflect its updates; see {@link Options#readingOwnWrites}. */
  public RemoteSketch readingOwnWrites() {
    return new RemoteSketch(operations.readingOwnWrites());
  }

  /** The estimated number of distinct texts; the usual error is below one percent. */
  public long estimate() {
    return operations.read("hll").value().map(value -> value.asLong()).orElse(0L);
  }

  /** Adds texts. */
  public void add(String... elements) {
    operations.update(RemoteSet.operation("add_all", elements), Context.NONE);
  }
}
