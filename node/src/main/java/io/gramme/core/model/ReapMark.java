package io.gramme.core.model;

/**
 * The progress of tombstone reaping that a disk has recorded. Before tombstones are reaped, every
 * member stores a higher number than any member had. A disk with a lower number than the agreed one
 * is therefore older than a reaped tombstone, and may contain the deleted value. A new number is at
 * least the time of its reaping, in milliseconds since 1970.
 *
 * @param stored highest number that the disk has stored; 0 for a new directory, which accepts any
 *     number
 * @param agreed highest number that all members have stored, as far as this disk has recorded it
 */
public record ReapMark(long stored, long agreed) {

  /** A new directory, or one that is restored by force. */
  public static final ReapMark NEW = new ReapMark(0, 0);

  /** A directory or a backup of an earlier version. */
  public static final ReapMark FIRST = new ReapMark(1, 0);

  /** Whether all members have agreed on a higher number than this disk has stored. */
  public boolean isOlderThan(long theirAgreed) {
    return stored > 0 && stored < theirAgreed;
  }

  /** The higher one of each pair of numbers. */
  public ReapMark merge(ReapMark other) {
    return new ReapMark(Math.max(stored, other.stored), Math.max(agreed, other.agreed));
  }
}
