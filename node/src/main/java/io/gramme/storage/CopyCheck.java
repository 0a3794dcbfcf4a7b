package io.gramme.storage;

import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a data directory is an older copy, from what peers store about its node.
 * Thread-safe.
 */
public final class CopyCheck {

  private static final Logger LOG = LoggerFactory.getLogger(CopyCheck.class);

  private static final String COPIED =
      "the disk is a copy from before start %d, and may lack what was written then";

  private static final String SNAPSHOT =
      "the disk is a snapshot, and lacks writes that this node has stored since";

  private final Path root;
  private final DirectoryFiles files;
  private final FullRepairs repairs;
  private final LostDataFile lostData;
  private final SyncMarks syncMarks;
  private final int previousStart;
  private final int exceededStart;
  private final boolean isRestoredAtStart;

  /**
   * @param previousStart the count of the previous start; 0 if the directory is new
   * @param exceededStart the count of the {@link KnownStartFile} at this start; 0 without one
   */
  CopyCheck(
      Path root,
      DirectoryFiles files,
      FullRepairs repairs,
      SyncMarks syncMarks,
      int previousStart,
      int exceededStart) {
    this.root = root;
    this.files = files;
    this.repairs = repairs;
    this.lostData = repairs.lostData();
    this.syncMarks = syncMarks;
    this.previousStart = previousStart;
    this.exceededStart = exceededStart;
    this.isRestoredAtStart = repairs.isRestored();
  }

  /**
   * Compares the start count and the sync mark that a peer stores with those of this directory. If
   * one is later, another process has used the original of this directory since. Then no dot may
   * continue from this data, and a full repair is pending.
   *
   * @return whether the directory is such a copy; then the node restarts
   */
  public boolean repairIfCopied(long knownStart, long knownMark) {
    synchronized (files) {
      // A ring that is restored as a whole knows the start 1 of each member.
      if (!isRestoredAtStart || knownStart > 1) lostData.onKnownStart(knownStart);
      // The previous start has already requested the repair for the start that this one exceeds.
      // Its
      // own count can equal that of the other start.
      if (exceededStart > 0 && knownStart >= previousStart && knownStart <= exceededStart)
        lostData.record();
      boolean isOurs =
          knownStart <= Math.max(previousStart, exceededStart)
              || knownStart >= files.identity().startCount();
      if (previousStart == 0 || isOurs && !syncMarks.lacks(knownMark)) return false;
      String reason = isOurs ? SNAPSHOT : String.format(COPIED, knownStart);
      LOG.error("{}: {}", root, reason);
      try {
        files.apply(Loss.OLDER_COPY, reason);
        lostData.record();
        // Otherwise the next start would count as a snapshot again.
        syncMarks.raise();
      } catch (IOException e) {
        throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
      }
      return true;
    }
  }

  /**
   * Makes the count of the next start exceed one that the ring knows. That start did not use this
   * data, so no dot may continue from it, and a full repair is pending.
   *
   * @return false if no count can exceed it
   */
  public boolean exceedStart(long knownStart) {
    synchronized (files) {
      if (knownStart > KnownStartFile.MAX_COUNT) return false;
      int count = files.identity().startCount();
      LOG.warn(
          "The ring knows start {} of this node, and this is start {}. A clock is or was wrong, or"
              + " another process has started with this id. Restarting with a higher count",
          knownStart,
          count);
      try {
        // A start has one reason, and that of an empty or restored directory must stay.
        files.apply(
            Loss.OLDER_COPY,
            repairs.reasons().getOrDefault(count, String.format(COPIED, knownStart)));
        new KnownStartFile(root).write((int) knownStart);
      } catch (IOException e) {
        throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
      }
      return true;
    }
  }
}
