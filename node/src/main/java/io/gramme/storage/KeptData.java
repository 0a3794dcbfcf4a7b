package io.gramme.storage;

import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files about data that stays although it can be older than a reaped delete. Thread-safe. */
public final class KeptData {

  /** Its time is that at which the node has kept outdated data. The status reads it. */
  public static final String OUTDATED = "kept-outdated-data";

  static final String UNJUDGED = "unjudged-backup";

  private static final Logger LOG = LoggerFactory.getLogger(KeptData.class);

  private final DurableFile outdated;
  private final DurableFile used;
  private final DurableFile unjudged;
  private volatile boolean isUnrepaired;
  private boolean isUseRecorded;

  KeptData(Path root) {
    this.outdated = new DurableFile(root.resolve(OUTDATED));
    this.used = new DurableFile(root.resolve("unjudged-since"));
    this.isUseRecorded = used.exists();
    this.unjudged = new DurableFile(root.resolve(UNJUDGED));
  }

  /** Marks a directory that a restore creates, so that its node waits for a member with data. */
  public static void recordUnjudgedBackup(Path root) throws IOException {
    new KeptData(root).unjudged.replace("No member with data has judged this backup yet.\n");
  }

  /** Whether {@link #recordUnjudgedBackup} is in effect. It reads the disk. */
  public boolean isUnjudgedBackup() {
    return unjudged.exists();
  }

  /** Undoes {@link #recordUnjudgedBackup}. It blocks. */
  public void clearUnjudgedBackup() {
    delete(unjudged);
  }

  /** Records that deleted keys can return from this directory. It blocks. */
  public synchronized void recordOutdated() {
    isUnrepaired = true;
    write(outdated, "This directory has kept data that is older than a reaped delete.");
  }

  /** Call it at the start, and after each full repair. It reads the disk. */
  void onRepairs(boolean isAnyPending) {
    isUnrepaired = isAnyPending && (isUnrepaired || outdated.exists());
  }

  /** Whether the directory has kept outdated data, and no full repair has completed since. */
  public boolean isUnrepaired() {
    return isUnrepaired;
  }

  /** The time of {@link #recordOutdated} in milliseconds since 1970, or 0. It reads the disk. */
  public long outdatedMillis() {
    return outdated.path().toFile().lastModified();
  }

  /** Records the time from which the data can have writes that no newer member has. It blocks. */
  public synchronized void recordUse(long nowMillis) {
    if (!isUseRecorded) isUseRecorded = write(used, Long.toString(nowMillis));
  }

  /** Undoes {@link #recordUse}. It blocks. */
  public synchronized void clearUse() {
    if (isUseRecorded) delete(used);
    isUseRecorded = false;
  }

  /** The first time of {@link #recordUse}, in milliseconds since 1970. It reads the disk. */
  public synchronized OptionalLong usedSinceMillis() {
    if (!isUseRecorded) return OptionalLong.empty();
    try {
      return OptionalLong.of(Long.parseLong(used.text().strip()));
    } catch (IOException | NumberFormatException e) {
      return OptionalLong.of(used.path().toFile().lastModified());
    }
  }

  private static void delete(DurableFile file) {
    try {
      Files.deleteIfExists(file.path());
    } catch (IOException e) {
      LOG.error("Cannot delete {}: {}", file.path(), e.getMessage());
    }
  }

  private static boolean write(DurableFile file, String text) {
    try {
      file.replace(text + "\n");
      return true;
    } catch (IOException e) {
      LOG.error("Cannot write {}: {}", file.path(), e.getMessage());
      return false;
    }
  }
}
