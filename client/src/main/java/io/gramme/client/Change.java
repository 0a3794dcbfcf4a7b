package io.gramme.client;

import java.util.function.Supplier;

/**
 * A key that has changed, with its state at the time of the page. Immutable.
 *
 * @param <T> the type of the values
 */
public final class Change<T> {

  private final Name key;
  private final boolean isDeleted;
  private final Supplier<Found<T>> decoding;

  Change(Name key, boolean isDeleted, Supplier<Found<T>> decoding) {
    this.key = key;
    this.isDeleted = isDeleted;
    this.decoding = decoding;
  }

  /** The key. */
  public Name key() {
    return key;
  }

  /** Whether the key has no value, after a delete or an expiry. */
  public boolean isDeleted() {
    return isDeleted;
  }

  /**
   * The values and their context, as {@link Bucket#get(Name)} returns them. Each call decodes them,
   * so a consumer can skip a value that does not fit its codec.
   *
   * @throws UnreadableValueException if the codec cannot decode a value
   */
  public Found<T> found() {
    return decoding.get();
  }

  @Override
  public String toString() {
    return key + (isDeleted ? " deleted" : " changed");
  }
}
