package io.gramme.core.model;

/**
 * The permanent name of a node. It is stored on the node's disk and stays the same when the host,
 * address or port changes.
 *
 * @param value 1 to 64 letters, digits, {@code - _ .}
 */
public record NodeId(String value) implements Comparable<NodeId> {

  public NodeId {
    if (!isValid(value))
      throw new IllegalArgumentException(
          "'"
              + new Excerpt(value)
              + "' is not a node id: 1 to 64 letters, digits, '-', '_' and '.'");
  }

  /** Whether a text is valid as a node id. */
  public static boolean isValid(String text) {
    return !text.isEmpty() && text.length() <= 64 && isPlain(text);
  }

  /**
   * Whether a text has only letters, digits, {@code - _ .}. Each message calls it, so it uses no
   * regular expression.
   */
  private static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean plain =
          c >= 'a' && c <= 'z'
              || c >= 'A' && c <= 'Z'
              || c >= '0' && c <= '9'
              || c == '-'
              || c == '_'
              || c == '.';
      if (!plain) return false;
    }
    return true;
  }

  @Override
  public int compareTo(NodeId other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
