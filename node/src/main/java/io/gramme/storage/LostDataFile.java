package io.gramme.storage;

import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records when the node has started with a directory that lacks data of an earlier start, and when
 * its peers had repaired it. No repair restores keys whose replicas all lacked data at once, so the
 * status names them, also after a restart. Thread-safe.
 */
public final class LostDataFile {
  public static final String NAME = "lost-data";

  private static final Logger LOG = LoggerFactory.getLogger(LostDataFile.class);

  private static final String EMPTY = "This directory was empty after an earlier start.\n";

  private final DurableFile file;
  private final DurableFile refilled;
  private final FileTime start = FileTime.fromMillis(System.currentTimeMillis());
  private final int emptyStart;
  private final boolean isEmptied;
  private final boolean isKnown;
  private boolean isRecorded;

  /**
   * @param emptyStart the start at which the directory was empty or restored; 0 if it is repaired
   *     since
   * @param isEmptied whether it was empty at that start
   */
  LostDataFile(Path root, int emptyStart, boolean isEmptied) {
    this.isEmptied = isEmptied;
    this.file = new DurableFile(root.resolve(NAME));
    this.refilled = new DurableFile(root.resolve("refilled"));
    this.emptyStart = emptyStart;
    // A restart before the end of the repair is no further loss.
    this.isKnown = emptyStart > 0 && file.exists();
  }

  /**
   * A start as a member before the empty one distinguishes a lost disk from a new node.
   *
   * @param knownStart another start that a peer has seen; 0 if there is none
   */
  void onKnownStart(long knownStart) {
    if (!isKnown && knownStart > 0 && knownStart < emptyStart) record(isEmptied);
  }

  /** Records a start with an older disk. */
  void record() {
    record(false);
  }

  /** Peers repeat what they know, so only the first call of a start counts. */
  private synchronized void record(boolean wasEmpty) {
    if (isRecorded) return;
    try {
      file.replace(wasEmpty ? EMPTY : "This directory lacks data of an earlier start.\n");
      isRecorded = true;
      // A peer can have completed its repair with this node before the loss showed.
      Files.setLastModifiedTime(file.path(), start);
    } catch (IOException e) {
      LOG.error("Cannot record the loss of data in {}: {}", file.path(), e.getMessage());
    }
  }

  /**
   * Only the first complete repair after a loss counts. An empty directory can complete it before a
   * peer shows that it is a loss.
   */
  synchronized void onRepaired() {
    long lossMillis = Math.max(millis(), emptyStart > 0 ? start.toMillis() : 0);
    if (refilledMillis() >= lossMillis) return;
    try {
      refilled.replace("The peers have repaired this directory after a loss of data.\n");
    } catch (IOException e) {
      LOG.error("Cannot record the repair in {}: {}", refilled.path(), e.getMessage());
    }
  }

  /** The time of {@link #onRepaired} in milliseconds since 1970, or 0. It reads the disk. */
  public long refilledMillis() {
    return refilled.path().toFile().lastModified();
  }

  /** Whether the last loss was a start with an empty disk. It reads the disk. */
  public boolean wasEmpty() {
    try {
      return file.exists() && file.text().equals(EMPTY);
    } catch (IOException e) {
      return false;
    }
  }

  /** The time of the last loss in milliseconds since 1970, or 0. It reads the disk. */
  public long millis() {
    return file.path().toFile().lastModified();
  }
}
