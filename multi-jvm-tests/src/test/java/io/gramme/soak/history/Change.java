package io.gramme.soak.history;

import java.util.List;

/**
 * The intended effect of a write. No two writes of a run have the same value.
 *
 * @param value the new value or element; empty if there is none
 * @param amount the increment; 0 if there is none
 * @param replaced values that the client has read, and that the write replaces or removes
 */
public record Change(Action action, String value, long amount, List<String> replaced) {

  /**
   * The increments of a key are distinct powers of this number, with either sign. The value of a
   * counter therefore shows how often each one counts.
   */
  public static final int RADIX = 8;

  /** The kinds of writes. */
  public enum Action {
    PUT,
    DELETE,
    ADD,
    REMOVE,
    INCREMENT
  }

  public Change {
    replaced = List.copyOf(replaced);
  }

  public static Change put(String value, List<String> replaced) {
    return new Change(Action.PUT, value, 0, replaced);
  }

  public static Change delete(List<String> replaced) {
    return new Change(Action.DELETE, "", 0, replaced);
  }

  public static Change add(String element) {
    return new Change(Action.ADD, element, 0, List.of());
  }

  public static Change remove(String element) {
    return new Change(Action.REMOVE, "", 0, List.of(element));
  }

  public static Change increment(long amount) {
    return new Change(Action.INCREMENT, "", amount, List.of());
  }

  public boolean hasValue() {
    return !value.isEmpty();
  }

  @Override
  public String toString() {
    return switch (action) {
      case PUT -> "the put of " + value;
      case DELETE -> "the delete of " + replaced;
      case ADD -> "the add of " + value;
      case REMOVE -> "the remove of " + replaced;
      case INCREMENT -> "the increment by " + amount;
    };
  }
}
