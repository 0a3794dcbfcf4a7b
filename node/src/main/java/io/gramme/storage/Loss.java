package io.gramme.storage;

import static io.gramme.storage.Loss.Found.AT_START;
import static io.gramme.storage.Loss.Found.WHILE_RUNNING;
import static io.gramme.storage.Loss.Found.WHILE_STOPPED;
import static io.gramme.storage.Loss.Guarantee.FILES;
import static io.gramme.storage.Loss.Guarantee.INCARNATION;
import static io.gramme.storage.Loss.Guarantee.INDEXES;
import static io.gramme.storage.Loss.Guarantee.PERMIT;
import static io.gramme.storage.Loss.Guarantee.TREES;
import static io.gramme.storage.Loss.Guarantee.VERIFICATION;

import java.util.Set;

/**
 * A cause of possible data loss, and the guarantees of a data directory that it voids. One event
 * can have several causes: a start after a loss of power can also find a damaged table. {@link
 * DirectoryFiles#apply} applies a row.
 *
 * <p>An empty database has no votes, trees or indexes, so its causes need not void them.
 */
public enum Loss {

  /** The directory is new, or this start has set its outdated data aside. */
  EMPTY_DIRECTORY(AT_START, INCARNATION, VERIFICATION),

  /** The engine stores nothing beyond a restart. */
  MEMORY_ENGINE(AT_START, INCARNATION, VERIFICATION),

  /** The process ended without a clean stop. The machine still has every write that it received. */
  KILL(AT_START, INCARNATION),

  /**
   * The machine restarted without a clean stop, or has no boot id. Writes without a sync can be
   * missing, and nothing on disk shows that.
   */
  POWER_LOSS(AT_START, INCARNATION, VERIFICATION),

  /**
   * A loss of power took the end of one log and kept the next. A leaf of a hash tree then covers a
   * lost record, which no comparison would fetch, and later terms lack the earlier ones. No synced
   * write is lost, so the votes remain valid.
   */
  POWER_LOSS_WITH_GAP(AT_START, INCARNATION, VERIFICATION, TREES, INDEXES),

  /** After a crash, the start cuts off a changed last record, which may be a synced vote. */
  CHANGED_LAST_WRITE(AT_START, INCARNATION, PERMIT),

  /**
   * An earlier cause has voided {@link Guarantee#FILES}. The checks of this start may take that
   * damage for the end of a crash.
   */
  EARLIER_DAMAGE(AT_START, INCARNATION, PERMIT),

  /**
   * The writes from a damaged record of a log on are set aside. A loss of power that affects all
   * replicas then costs only the end of their logs.
   */
  DAMAGED_LOG(AT_START, INCARNATION, PERMIT, VERIFICATION),

  /** The entries of some tables are set aside, so trees, indexes and records differ. */
  DAMAGED_TABLE(AT_START, INCARNATION, PERMIT, VERIFICATION, TREES, INDEXES),

  /** The database is missing, or is set aside as a whole. */
  LOST_DATABASE(AT_START, INCARNATION, PERMIT, VERIFICATION),

  /** An earlier ring state lowers the fences, behind which the replicas have voted. */
  DAMAGED_JOURNAL(AT_START, PERMIT),

  /** The engine failed a write, which it can still restore from its log at the next start. */
  FAILED_WRITE(WHILE_RUNNING, INCARNATION, PERMIT, TREES, INDEXES),

  /** A write or a sync fails on a disk with room. The kernel can drop earlier unsynced writes. */
  IO_ERROR(WHILE_RUNNING, INCARNATION, PERMIT, VERIFICATION, TREES, INDEXES),

  /** The first damage that a start finds in its open database. */
  DAMAGED_ENTRY(WHILE_RUNNING, INCARNATION, PERMIT, FILES, VERIFICATION, TREES, INDEXES),

  /** A damaged entry is about to be removed, perhaps after a repair and an enrolment. */
  REMOVED_ENTRY(WHILE_RUNNING, INCARNATION, PERMIT, VERIFICATION),

  /** A change log cannot continue, and cannot be ended alone. */
  INCOMPLETE_CHANGE_LOG(WHILE_RUNNING, PERMIT),

  /**
   * A peer knows a start or a sync mark that the original of this directory had after the copy was
   * made.
   */
  OLDER_COPY(WHILE_RUNNING, INCARNATION, PERMIT, VERIFICATION),

  /** The directory contains the hints of an {@link #OLDER_COPY}. */
  HINTS_OF_OLDER_COPY(WHILE_RUNNING, INCARNATION),

  /** The data is older than a reaped delete. The next start finds an {@link #EMPTY_DIRECTORY}. */
  OUTDATED_DATA(WHILE_RUNNING, PERMIT),

  /** A conversion found damage. The next start removes it, perhaps without recognizing it. */
  DAMAGE_IN_CONVERSION(WHILE_STOPPED, FILES, VERIFICATION),

  /** The directory is restored from a backup. */
  RESTORE(WHILE_STOPPED, INCARNATION, PERMIT, VERIFICATION, INDEXES);

  /** A statement about a directory that holds until a loss voids it, in the order of voiding. */
  public enum Guarantee {
    /** The records contain every dot of their writer ids. */
    INCARNATION,
    /** No synced write is lost, so votes count and change logs continue. */
    PERMIT,
    /** No file is known to be damaged, so a start need not read all of them. */
    FILES,
    /** The replicas lack no record that they have acknowledged, so their "not found" counts. */
    VERIFICATION,
    /** The stored leaves of the hash trees match the records. */
    TREES,
    /** The stored terms of the secondary indexes match the records. */
    INDEXES
  }

  /** The time at which a cause is found. */
  public enum Found {
    /** Before the start stores a record. The writes of this start are not affected. */
    AT_START,
    /** While the database is in use. What this start writes later is affected too. */
    WHILE_RUNNING,
    /** By a command, while no node uses the directory. */
    WHILE_STOPPED
  }

  private final Found found;
  private final Set<Guarantee> voided;

  Loss(Found found, Guarantee... voided) {
    this.found = found;
    this.voided = Set.of(voided);
  }

  public Found found() {
    return found;
  }

  public boolean voids(Guarantee guarantee) {
    return voided.contains(guarantee);
  }
}
