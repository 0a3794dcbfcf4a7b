package io.gramme.storage;

import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * The full repairs that a data directory needs, and what their reasons show. While one is pending,
 * this node may lack records that its peers store. Thread-safe.
 */
public final class FullRepairs {

  /**
   * Data directories contain these two texts, and this class compares them, so they never change.
   */
  static final String NEW = "the directory is new, and its replicas know nothing yet";

  static final String OUTDATED = "the data was outdated and is set aside in ";

  private final Path root;
  private final DirectoryFiles files;
  private final KeptData keptData;
  private final LostDataFile lostData;
  private volatile boolean isEmptied;
  private volatile boolean isRestored;
  private volatile boolean isIncompleteBackup;

  FullRepairs(Path root, DirectoryFiles files, KeptData keptData) throws IOException {
    this.root = root;
    this.files = files;
    this.keptData = keptData;
    readReasons();
    this.lostData =
        new LostDataFile(
            root, isEmptied || isRestored ? files.repairs().reasons().firstKey() : 0, isEmptied);
  }

  /**
   * The starts that require a full repair, oldest first. Such a start found a new directory,
   * damage, or a restart of the machine without a clean stop.
   */
  public List<Integer> pending() {
    return List.copyOf(reasons().keySet());
  }

  /** The reasons of the {@link #pending} repairs, as text for operators. */
  public SortedMap<Integer, String> reasons() {
    synchronized (files) {
      try {
        return files.repairs().reasons();
      } catch (IOException e) {
        throw new StorageFailedException("reading " + root + ": " + e.getMessage(), e);
      }
    }
  }

  /**
   * Removes a pending repair, after every replica of this node was compared with its peers in full.
   */
  public void complete(int startCount) {
    synchronized (files) {
      try {
        // Before the removal, so that no report shows an ended repair without its time.
        if (files.repairs().reasons().keySet().equals(Set.of(startCount))) lostData.onRepaired();
        files.repairs().remove(startCount);
        readReasons();
      } catch (IOException e) {
        throw new StorageFailedException("writing " + root + ": " + e.getMessage(), e);
      }
    }
    keptData.onRepairs(!pending().isEmpty());
  }

  /** Whether the directory started empty, and no full repair has completed since. */
  public boolean isEmptied() {
    return isEmptied;
  }

  /** Whether it comes from a backup, and no full repair has completed since. */
  public boolean isRestored() {
    return isRestored;
  }

  /** Whether it {@link #isRestored}, alone, from a backup that can lack records. */
  public boolean isIncompleteBackup() {
    return isIncompleteBackup;
  }

  /** The times at which the directory has lost its data, and was repaired. */
  public LostDataFile lostData() {
    return lostData;
  }

  private void readReasons() throws IOException {
    Collection<String> reasons = files.repairs().reasons().values();
    isEmptied = reasons.stream().anyMatch(it -> it.equals(NEW) || it.startsWith(OUTDATED));
    isRestored = reasons.stream().anyMatch(it -> it.startsWith(DirectoryFiles.RESTORED));
    isIncompleteBackup = reasons.stream().anyMatch(it -> it.endsWith(DirectoryFiles.INCOMPLETE));
  }
}
