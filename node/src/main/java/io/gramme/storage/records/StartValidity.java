package io.gramme.storage.records;

import io.gramme.core.model.Durability;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The starts whose hash trees, secondary indexes and permit are still valid. A small file has the
 * last start in which a write failed, or of which a table or the middle of the logs may be lost.
 * The trees and the indexes of a partition, and the {@link ContinuityPermit}, each name the start
 * that made them. They are invalid unless that start is a later one.
 *
 * <p>An engine can restore a failed batch from its log at the next start, although later writes
 * changed the index without it. The engine therefore accepts no write after a failed one until this
 * file records the failure: see {@link FailureMarkingEngine}.
 */
public final class StartValidity {

  private static final Logger LOG = LoggerFactory.getLogger(StartValidity.class);
  private static final int NEVER = 0;

  private final DurableFile file;
  private final int startCount;
  private volatile int failedBefore;
  private volatile int recorded;

  StartValidity(DurableFile file, int startCount, int failedBefore) {
    this.file = file;
    this.startCount = startCount;
    this.failedBefore = failedBefore;
    this.recorded = failedBefore;
  }

  /**
   * Reads the file. A malformed file means that a write failed in the previous start.
   *
   * @param startCount the count of this start
   */
  public static StartValidity read(DurableFile file, int startCount) throws IOException {
    if (!file.exists()) return new StartValidity(file, startCount, NEVER);
    String text = file.text().strip();
    boolean plain = text.matches("\\d{1,10}") && Long.parseLong(text) <= Integer.MAX_VALUE;
    return new StartValidity(file, startCount, plain ? Integer.parseInt(text) : startCount - 1);
  }

  /**
   * Records that this start is invalid at the next start.
   *
   * @throws StorageFailedException if the file cannot be written
   */
  public synchronized void record() {
    record(startCount);
  }

  /**
   * Records that all earlier starts are invalid, before this start uses a store. Throws like {@link
   * #record()}.
   */
  public synchronized void discardEarlier() {
    record(startCount - 1);
    failedBefore = recorded;
  }

  private void record(int start) {
    if (recorded >= start) return;
    try {
      file.replace(start + "\n");
      recorded = start;
    } catch (IOException e) {
      throw new StorageFailedException("writing " + file.path() + ": " + e.getMessage(), e);
    }
  }

  /** The first start after the last failure of an earlier start; 0 without a failure. */
  public int firstValidStart() {
    return failedBefore == NEVER ? 0 : failedBefore + 1;
  }

  /** Whether the index of a partition matches its records, if this process has not changed it. */
  boolean isIndexValid(PartitionEntries entries) {
    if (failedBefore == NEVER) return true;
    try {
      return entries.longAt(key(entries)) > failedBefore;
    } catch (StoreDamagedException damaged) {
      return false;
    }
  }

  /**
   * Records that the trees of a partition were rebuilt in this start. The write follows the
   * corrections.
   */
  void counted(PartitionEntries entries) {
    if (failedBefore == NEVER || isIndexValid(entries)) return;
    WriteListener listener =
        new WriteListener() {
          @Override
          public void stored() {
            LOG.debug(
                "Rebuilt the hash trees of partition {} from its records", entries.partition());
          }

          @Override
          public void failed(WriteFailure reason) {
            LOG.info(
                "Cannot record that the hash trees of partition {} were rebuilt. The next start"
                    + " rebuilds them again",
                entries.partition());
          }
        };
    byte[] key = key(entries);
    entries
        .writer()
        .submitShrinking(
            List.of(ChecksummedValue.ofLong(startCount).under(key), entries.voidLeaves()),
            0,
            Durability.OS,
            listener);
  }

  private static byte[] key(PartitionEntries entries) {
    return EntryKind.COUNTED.firstOf(entries.partition());
  }
}
