package io.gramme.client;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/** A counter in a bucket type with the data type {@code counter}. Thread-safe. */
public final class RemoteCounter {

  private final DataTypeOperations operations;

  RemoteCounter(DataTypeOperations operations) {
    this.operations = operations;
  }

  /** The same counter, whose reads reflect its updates; see {@link Options#readingOwnWrites}. */
  public RemoteCounter readingOwnWrites() {
    return new RemoteCounter(operations.readingOwnWrites());
  }

  /**
   * The same counter, which lives at least this long after each update. No update shortens its
   * life. Without this, the bucket's property {@code gramme_expires_in} applies.
   *
   * @throws IllegalArgumentException as {@link Options#expiring} does
   */
  public RemoteCounter expiring(Duration after) {
    return new RemoteCounter(operations.lasting(Options.DEFAULTS.expiring(after)));
  }

  /** The same counter, whose updates make it permanent, regardless of the bucket's property. */
  public RemoteCounter neverExpiring() {
    return new RemoteCounter(operations.lasting(Options.DEFAULTS.neverExpiring()));
  }

  /**
   * Reads the time until the counter expires, in whole seconds, rounded up. Empty if it does not
   * expire, or does not exist.
   */
  public Optional<Duration> expiresIn() {
    return DataTypeOperations.expiresIn(operations.read("counter").secondsLeft());
  }

  /**
   * The value; 0 for a new counter.
   *
   * @throws ArithmeticException if it does not fit into a {@code long}
   */
  public long value() {
    return operations
        .read("counter")
        .value()
        .map(value -> value.bigIntegerValue())
        .orElse(BigInteger.ZERO)
        .longValueExact();
  }

  /**
   * Adds an amount, which may be negative.
   *
   * @throws UnavailableException if no node has confirmed the increment. If it {@link
   *     UnavailableException#mayHaveSucceeded may have succeeded}, read the value before you repeat
   *     it
   */
  public void increment(long amount) {
    operations.updateOnce(JsonNodeFactory.instance.numberNode(amount));
  }
}
