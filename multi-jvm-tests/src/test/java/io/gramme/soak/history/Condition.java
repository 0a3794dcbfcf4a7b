package io.gramme.soak.history;

/**
 * The condition of a write to a consistent key.
 *
 * @param revision the revision that the key must have; 0 if it must have no value, or if the write
 *     has no condition
 */
public record Condition(Header header, long revision) {

  public static final Condition NONE = new Condition(Header.NONE, 0);

  /** The header that states a condition. */
  public enum Header {
    NONE,
    /** {@code If-Match}, or {@code If-None-Match: *} for a key without a value. */
    TAG,
    /** {@code X-Riak-Vclock}. */
    CONTEXT
  }

  /** The condition that the key is unchanged since a read. */
  public static Condition unchanged(Header header, Version read) {
    return new Condition(header, read.revision());
  }

  /** Whether the condition holds for a key with this revision, or with 0 for no value. */
  public boolean holdsAt(long current) {
    return header == Header.NONE || revision == current;
  }

  @Override
  public String toString() {
    if (header == Header.NONE) return "without a condition";
    return revision == 0 ? "if there is no value" : "if the revision is " + revision;
  }
}
