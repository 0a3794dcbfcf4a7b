package io.gramme.storage;

import io.gramme.core.causality.HybridTime;

/**
 * What a data directory may contain. A version rejects a later format than its own, because it
 * would delete its records as damaged. Each format contains all earlier ones, so a directory needs
 * no migration.
 *
 * @param firstHorizon a time that no tombstone exceeds which the directory has confirmed for
 *     reaping before format 6; zero in earlier formats
 */
public record DiskFormat(int number, HybridTime firstHorizon) {

  /** The format of this version. A node uses it once all members of its ring can. */
  public static final int LATEST = 6;

  /** The format until then, which the last release can read. */
  public static final DiskFormat SHARED = new DiskFormat(LATEST - 1, HybridTime.ZERO);

  static final int FIRST = 1;

  /** The format with which this version continues a directory or a backup. */
  public static DiskFormat continuing(int number, HybridTime firstHorizon) {
    return number < LATEST ? SHARED : new DiskFormat(number, firstHorizon);
  }

  public boolean isLatest() {
    return number == LATEST;
  }
}
