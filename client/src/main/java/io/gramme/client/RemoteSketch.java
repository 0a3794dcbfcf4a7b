package io.gramme.client;

import java.time.Duration;
import java.util.Optional;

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

  /**
   * The same sketch, which lives at least this long after each update. No update shortens its life.
   * Without this, the bucket's property {@code gramme_expires_in} applies.
   *
   * @throws IllegalArgumentException as {@link Options#expiring} does
   */
  public RemoteSketch expiring(Duration after) {
    return new RemoteSketch(operations.lasting(Options.DEFAULTS.expiring(after)));
  }

  /** The same sketch, whose updates make it permanent, regardless of the bucket's property. */
  public RemoteSketch neverExpiring() {
    return new RemoteSketch(operations.lasting(Options.DEFAULTS.neverExpiring()));
  }

  /**
   * Reads the time until the sketch expires, in whole seconds, rounded up. Empty if it does not
   * expire, or does not exist.
   */
  public Optional<Duration> expiresIn() {
    return DataTypeOperations.expiresIn(operations.read("hll").secondsLeft());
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
