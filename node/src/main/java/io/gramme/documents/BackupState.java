package io.gramme.documents;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;

/**
 * The current or last backup of a node: {@code GET /admin/backups}.
 *
 * @param error the reason of a failure
 * @param folder the folder of the node's backups; empty if none is configured
 * @param backups the manifests in this folder, the newest first
 * @param coverage what backups cover, if the request names their members
 */
public record BackupState(
    State state,
    Optional<Long> beginMillis,
    @JsonUnwrapped Progress progress,
    @JsonUnwrapped Result result,
    Optional<String> error,
    String folder,
    List<String> backups,
    Optional<CoverageReport> coverage) {

  /** The state of a node that has begun no backup since its start. */
  public static final BackupState NONE =
      of(State.NONE, Optional.empty(), Progress.NONE, Result.NONE, Optional.empty());

  public enum State {
    NONE,
    RUNNING,
    DONE,
    @JsonEnumDefaultValue
    FAILED
  }

  /**
   * The work so far. It is absent until the node has listed its files.
   *
   * @param bytes the bytes that were read or copied
   * @param bytesWritten the bytes that were added to the folder
   */
  public record Progress(
      Optional<Long> files,
      Optional<Long> filesTotal,
      Optional<Long> bytes,
      Optional<Long> bytesTotal,
      Optional<Long> bytesWritten) {

    public static final Progress NONE =
        new Progress(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
  }

  /**
   * The complete backup. It is absent in all other states.
   *
   * @param backup its name
   * @param epoch the epoch of its ring
   * @param ringId the id of its ring; absent for a ring or a node of a version without one
   * @param bytesKept the size of all its files
   * @param pruned the number of deleted old backups
   * @param repairPending whether the node had lost data, and was not repaired yet
   * @param receiving true if that repair was the first one of a new node, which has lost nothing;
   *     absent otherwise
   * @param replicasFilled whether the node knew that no replica of a higher {@code n_val} lacks
   *     keys
   * @param filledDigest equal for nodes that knew the same replicas to be filled; absent if the
   *     node knew none
   * @param ofOtherHistories the number of backups in the folder that belong to another ring, or are
   *     from before a restore; absent without any
   */
  public record Result(
      Optional<String> backup,
      Optional<Long> epoch,
      Optional<String> ringId,
      Optional<Long> bytesKept,
      Optional<Long> writesPausedMicros,
      Optional<Long> compactionsPausedMicros,
      Optional<Long> pruned,
      Optional<Boolean> repairPending,
      Optional<Boolean> receiving,
      Optional<Boolean> replicasFilled,
      Optional<String> filledDigest,
      Optional<Long> ofOtherHistories) {

    static final Result NONE =
        new Result(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
  }

  private static BackupState of(
      State state,
      Optional<Long> beginMillis,
      Progress progress,
      Result result,
      Optional<String> error) {
    return new BackupState(
        state, beginMillis, progress, result, error, "", List.of(), Optional.empty());
  }

  public static BackupState running(long beginMillis, Progress progress) {
    return of(State.RUNNING, Optional.of(beginMillis), progress, Result.NONE, Optional.empty());
  }

  public BackupState done(Result complete) {
    return of(State.DONE, beginMillis, progress, complete, Optional.empty());
  }

  public BackupState failed(String reason) {
    return of(State.FAILED, beginMillis, progress, Result.NONE, Optional.of(reason));
  }

  public BackupState withFolder(String path, List<String> manifests) {
    return new BackupState(state, beginMillis, progress, result, error, path, manifests, coverage);
  }

  public BackupState with(CoverageReport report) {
    return new BackupState(
        state, beginMillis, progress, result, error, folder, backups, Optional.of(report));
  }
}
