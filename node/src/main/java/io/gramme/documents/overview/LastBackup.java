package io.gramme.documents.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.time.Duration;
import java.util.Optional;

/**
 * The current or last backup of a member.
 *
 * @param state {@code none}, {@code running}, {@code done} or {@code failed}
 * @param error the reason of a failure
 * @param bytes the size of the files that are complete
 * @param etaSeconds the remaining time of a running backup, if it is known
 * @param lastMillis the time of the newest backup, in milliseconds since 1970. A member that was
 *     never backed up counts from its start, or from the time since which a backup is required.
 *     Empty without a backup folder, unless one is required
 * @param isRequired whether the member is on a network, and should therefore have backups
 * @param schedule empty if it has none, or has version 0.6.0
 */
public record LastBackup(
    String state,
    Optional<String> error,
    Optional<Long> bytes,
    Optional<Long> bytesTotal,
    Optional<Long> etaSeconds,
    Optional<Long> lastMillis,
    @JsonInclude(Include.NON_DEFAULT) boolean isRequired,
    Optional<BackupSchedule> schedule) {

  /** The age at which a backup is too old. The alert {@code GrammeBackupOld} has the same. */
  public static final Duration MAX_AGE = Duration.ofDays(2);

  static final LastBackup NONE =
      new LastBackup(
          "",
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          false,
          Optional.empty());

  private static final String FAILED = "failed";
  private static final double MILLIS = 1e3;

  /** A copy that states why the backup folder cannot be read. */
  public LastBackup failed(String reason) {
    return new LastBackup(
        FAILED,
        Optional.of(reason),
        bytes,
        bytesTotal,
        etaSeconds,
        lastMillis,
        isRequired,
        schedule);
  }

  /** A copy with the remaining time of a running backup, from its average rate. */
  public LastBackup estimated(long passedMillis) {
    Optional<Long> eta =
        bytes
            .filter(done -> done > 0 && isRunning())
            .map(done -> Math.round(passedMillis / MILLIS * (bytesTotal.orElse(0L) - done) / done));
    return new LastBackup(state, error, bytes, bytesTotal, eta, lastMillis, isRequired, schedule);
  }

  public boolean isRunning() {
    return state.equals("running");
  }

  public boolean hasFailed() {
    return state.equals(FAILED);
  }

  /** Whether the member has no recent backup, although it has a folder or needs one. */
  public boolean isOldAt(long nowMillis) {
    return lastMillis.filter(last -> last > 0 && nowMillis - last > MAX_AGE.toMillis()).isPresent();
  }
}
