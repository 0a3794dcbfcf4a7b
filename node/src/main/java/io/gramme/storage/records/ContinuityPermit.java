package io.gramme.storage.records;

import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * The statement that a database has lost no synced record since its grant. Each {@link VoterEntry}
 * and each vote names the random id of a permit, and counts only while that permit is the current
 * one. So does each of the {@link ChangeLogs}, which need the same statement.
 *
 * <p>The permit is stored beside the database. Its deletion voids the entries of all partitions at
 * once, needs no free space, and works while the database accepts no writes. A backup does not
 * contain it. Thread-safe.
 */
public final class ContinuityPermit {

  /** The id that no permit has. */
  public static final long NONE = 0;

  /** The place of the permit. Each change survives a loss of power when its method returns. */
  public interface Disk {

    /** Syncs everything that the engine has received. */
    void syncDatabase() throws IOException;

    void store(long id) throws IOException;

    /** Deletes the permit. Without a stored one, this writes nothing. */
    void delete() throws IOException;
  }

  private final Disk disk;
  private final LongSupplier randomness;
  private volatile long id;
  private volatile long revocations;

  /**
   * @param id the stored id, or {@link #NONE}
   * @param randomness supplies 64 random bits for ids
   */
  public ContinuityPermit(long id, Disk disk, LongSupplier randomness) {
    this.id = id;
    this.disk = disk;
    this.randomness = randomness;
  }

  /** The id of the current permit, or {@link #NONE}. The call never waits. */
  public long id() {
    return id;
  }

  /** The number of calls of {@link #revoke}. The call never waits. */
  public long revocations() {
    return revocations;
  }

  /**
   * Syncs the database, and stores a new permit if there is none.
   *
   * @return the id of the current permit
   * @throws StorageFailedException if the disk fails
   */
  public synchronized long grant() {
    try {
      disk.syncDatabase();
      if (id != NONE) return id;
      long fresh = randomness.getAsLong();
      while (fresh == NONE) fresh = randomness.getAsLong();
      disk.store(fresh);
      id = fresh;
      return fresh;
    } catch (IOException e) {
      throw new StorageFailedException("storing the voter permit: " + e.getMessage(), e);
    }
  }

  /**
   * Voids all voter entries, votes and change logs, because the database may lose or has lost a
   * synced record.
   *
   * @throws StorageFailedException if the disk fails; they are void in this process even then
   */
  public synchronized void revoke() {
    id = NONE;
    revocations++;
    try {
      disk.delete();
    } catch (IOException e) {
      throw new StorageFailedException("deleting the voter permit: " + e.getMessage(), e);
    }
  }
}
