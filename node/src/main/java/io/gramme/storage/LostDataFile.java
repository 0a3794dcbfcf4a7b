package io.gramme.storage;

import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records when the node has learned that its directory lacks data of an earlier start. No repair
 * restores keys with one replica, so the status names them, also after a restart. Thread-safe.
 */
public final class LostDataFile {
  public static final String NAME = "lost-data";

  private static final Logger LOG = LoggerFactory.getLogger(LostDataFile.class);

  private final DurableFile file;
  private final int emptyStart;
  private boolean isRecorded;

  /**
   * @param emptyStart the start at which the directory was empty; 0 if it is repaired since
   */
  LostDataFile(Path root, int emptyStart) {
    this.file = new DurableFile(root.resolve(NAME));
    this.emptyStart = emptyStart;
  }

  /**
   * A start as a member before the empty one distinguishes a lost disk from a new node.
   *
   * @param knownStart another start that a peer has seen; 0 if there is none
   */
  void onKnownStart(long knownStart) {
    if (knownStart > 0 && knownStart < emptyStart) record();
  }

  /** Peers repeat what they know, so only the first call of a start counts. */
  synchronized void record() {
    if (isRecorded) return;
    try {
      file.replace("This directory lacks data of an earlier start.\n");
      isRecorded = true;
    } catch (IOException e) {
      LOG.error("Cannot record the loss of data in {}: {}", file.path(), e.getMessage());
    }
  }

  /** The time of the last loss in milliseconds since 1970, or 0. It reads the disk. */
  long millis() {
    return file.path().toFile().lastModified();
  }
}
