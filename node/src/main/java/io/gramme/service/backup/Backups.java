package io.gramme.service.backup;

import io.gramme.core.model.NodeId;
import io.gramme.documents.BackupState;
import io.gramme.documents.CoverageReport;
import io.gramme.documents.overview.CurrentImport;
import io.gramme.service.AdminResult;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Creates backups of a node and imports records from backups of another ring. Thread-safe. */
public interface Backups {

  /** The value with which {@link #begin} deletes no old backups. */
  int KEEP_ALL = Integer.MAX_VALUE;

  /** The highest number of backups to keep that a request can name. It stands for all. */
  int MAX_KEPT = 10_000;

  /**
   * The members that have just made a backup.
   *
   * @param unrepaired those whose backups have {@code repair_pending}
   * @param unfilled those whose backups lack {@code replicas_filled}, unless they have the {@code
   *     filled_digest} of the last backup of this node
   */
  record Members(Set<NodeId> all, Set<NodeId> unrepaired, Set<NodeId> unfilled) {}

  /** The state of the current or last backup, from memory. It names no folder. */
  BackupState current();

  /** {@link #current} with the folder, and the backups on its disk. */
  BackupState withFolder();

  /**
   * What backups of these members cover, if they were made in the current ring, and after the last
   * one of this node began; empty while this node lacks the ring or the bucket properties.
   */
  Optional<CoverageReport> coverage(Members members);

  /**
   * Starts a backup and returns immediately. Rejected while another backup runs, while the ring has
   * not accepted this node, and if no backup directory is configured.
   *
   * @param keep number of backups to keep, including the new one, at least 1; older ones are
   *     deleted
   * @param run the start of the command that backs up all members
   */
  AdminResult begin(int keep, Optional<Instant> run);

  /**
   * Records that the run of a backup has backed up all members, and deletes old backups of this
   * history. Rejected unless the backup with this name is complete; it stays.
   *
   * @param keep number of complete runs to keep, at least 1
   */
  CompletionStage<AdminResult> prune(String latest, int keep);

  /**
   * Imports records into the ring: a quorum of the replicas merges each record, as in a repair. The
   * import creates no new version, so a repeated import changes nothing. If the result is not a
   * success, some of the records may be stored. The stage never completes exceptionally.
   *
   * <p>A {@linkplain RecordBatch#isConditional conditional} batch is written by consensus rounds
   * instead. Its success counts only the records whose condition has held. Do not repeat it after a
   * failure without a new read of its keys.
   */
  CompletionStage<AdminResult> take(RecordBatch batch, BatchTerms terms);

  /**
   * Stores how far the sender of an import is, for operators.
   *
   * @param done the number of partitions whose records are all imported
   * @param total the number of partitions of the backup
   */
  void reportImport(int done, int total);

  /** The import in progress; {@link CurrentImport#NONE} without one. */
  CurrentImport currentImport();
}
