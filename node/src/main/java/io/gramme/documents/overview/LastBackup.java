package io.gramme.documents.overview;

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
 *     never backed up counts from its start. Empty without a backup folder.
 */
public record LastBackup(
    String state,
    Optional<String> error,
    Optional<Long> bytes,
    Optional<Long> bytesTotal,
    Optional<Long> etaSeconds,
    Optional<Long> lastMillis) {

  /** The age at which a backup is too old. The alert {@code GrammeBackupOld} has the same. */
  public static final Duration MAX_AGE = Duration.ofDays(2);

  static final LastBackup NONE =
      new LastBackup(
          "",
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  private static final String FAILED = "failed";
  private static final double MILLIS = 1e3;

  /** A copy that states why the backup folder cannot be read. */
  public LastBackup failed(String reason) {
    return new LastBackup(FAILED, Optional.of(reason), bytes, bytesTotal, etaSeconds, lastMillis);
  }

  /** A copy with the remaining time of a running backup, from its average rate. */
  public LastBackup estimated(long passedMillis) {
    Optional<Long> eta =
        bytes
            .filter(done -> done > 0 && isRunning())
            .map(done -> Math.round(passedMillis / MILLIS * (bytesTotal.orElse(0L) - done) / done));
    return new LastBackup(state, error, bytes, bytesTotal, eta, lastMillis);
  }

  public boolean isRunning() {
    return state.equals("running");
  }

  public boolean hasFailed() {
    return state.equals(FAILED);
  }

  /** Whether the member has a backup folder, and no recent backup in it. */
  public boolean isOldAt(long nowMillis) {
    return lastMillis.filter(last -> last > 0 && nowMillis - last > MAX_AGE.toMillis()).isPresent();
  }
}
