package io.gramme.service.backup;

import io.gramme.documents.overview.CurrentImport;
import io.gramme.model.NodeId;
import io.gramme.service.AdminResult;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** Creates backups of a node and imports records from backups of another ring. Thread-safe. */
public interface Backups {

  /** The value with which {@link #begin} deletes no old backups. */
  int KEEP_ALL = Integer.MAX_VALUE;

  /**
   * The state of the current or last backup, from memory, as a JSON tree: {@code state} (none,
   * running, done, failed) and its {@code begin_millis}; {@code backup}, {@code files}, {@code
   * files_total}, {@code bytes}, {@code bytes_total}, {@code bytes_written}, {@code bytes_kept},
   * {@code writes_paused_micros}, {@code compactions_paused_micros}, {@code pruned}, {@code
   * repair_pending}; {@code error} if it failed.
   */
  SortedMap<String, Object> current();

  /** {@link #current} with the {@code folder} and the list of {@code backups} on its disk. */
  SortedMap<String, Object> tree();

  /**
   * What backups of these members cover, if they were made in the current ring, as a JSON tree;
   * empty while this node lacks the ring or the bucket properties.
   *
   * @param unrepaired those of the members whose backups have {@code repair_pending}
   */
  Optional<SortedMap<String, Object>> coverage(Set<NodeId> members, Set<NodeId> unrepaired);

  /**
   * Starts a backup and returns immediately. Rejected while another backup runs, and if no backup
   * directory is configured.
   *
   * @param keep number of backups to keep, including the new one, at least 1; older ones are
   *     deleted
   */
  AdminResult begin(int keep);

  /**
   * Imports records into the ring: a quorum of the replicas merges each record, as in a repair. The
   * import creates no new version, so a repeated import changes nothing. If the result is not a
   * success, some of the records may be stored. The stage never completes exceptionally.
   */
  CompletionStage<AdminResult> take(RecordBatch batch);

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
