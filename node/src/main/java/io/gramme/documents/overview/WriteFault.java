package io.gramme.documents.overview;

/**
 * The reason why the disk of a member stores no writes.
 *
 * @param kind {@code full}, {@code failing} or {@code stalled}
 * @param error the message of the engine
 * @param sinceMillis in milliseconds since 1970; 0 if it is unknown
 */
public record WriteFault(String kind, String error, long sinceMillis) {

  /** Whether the disk does not respond. */
  public boolean isStalled() {
    return kind.equals("stalled");
  }

  /** Whether the disk rejects writes, although it has room. */
  public boolean isFailing() {
    return kind.equals("failing");
  }
}
