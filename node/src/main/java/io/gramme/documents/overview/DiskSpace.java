package io.gramme.documents.overview;

/** The free space of a member, and the limit below which it rejects writes. */
public record DiskSpace(long freeBytes, long minFreeBytes) {

  /** Whether the member rejects writes. */
  public boolean isFull() {
    return freeBytes < minFreeBytes;
  }

  /** Whether the disk is full, or almost full. */
  public boolean isLow() {
    return freeBytes < 2 * minFreeBytes;
  }
}
