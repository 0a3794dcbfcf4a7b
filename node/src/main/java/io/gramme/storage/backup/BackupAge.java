package io.gramme.storage.backup;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * The time of a backup among the others of its ring. One run of {@code backup --all} starts each
 * backup when the one before it ends. A pause thus shows that a member has missed the last run.
 *
 * @param takenMillis the start of the backup, in milliseconds since 1970
 * @param behind the time until the start of the newest backup
 * @param pause the longest time since its start in which none of the backups can have run
 */
public record BackupAge(long takenMillis, Duration behind, Duration pause) {

  /** The age of a backup that has just ended. */
  public static final BackupAge NEW = new BackupAge(Long.MAX_VALUE, Duration.ZERO, Duration.ZERO);

  /** Shorter than the wait of {@code backup --all} for a paused member. */
  private static final Duration SHORT_PAUSE = Duration.ofSeconds(5);

  /** Longer than the wait of {@code backup --all} for a member that stops during its backup. */
  private static final Duration LONG_PAUSE = Duration.ofMinutes(2);

  /** A manifest has no end time. This is a sixteenth of the default rate. */
  private static final long SLOW_BYTES_PER_SECOND = 4 << 20;

  private static final Duration LONGEST_BACKUP = Duration.ofHours(12);

  /** The age of one of the backups. */
  static BackupAge of(BackupManifest backup, Collection<BackupManifest> all) {
    List<BackupManifest> since =
        all.stream()
            .filter(each -> each.takenMillis() >= backup.takenMillis())
            .sorted(Comparator.comparingLong(BackupManifest::takenMillis))
            .toList();
    long endMillis = backup.takenMillis();
    long pauseMillis = 0;
    long newestMillis = backup.takenMillis();
    for (BackupManifest each : since) {
      newestMillis = each.takenMillis();
      pauseMillis = Math.max(pauseMillis, newestMillis - endMillis);
      long seconds = Math.min(each.bytes() / SLOW_BYTES_PER_SECOND, LONGEST_BACKUP.toSeconds());
      endMillis = Math.max(endMillis, newestMillis + Duration.ofSeconds(seconds).toMillis());
    }
    return new BackupAge(
        backup.takenMillis(),
        Duration.ofMillis(newestMillis - backup.takenMillis()),
        Duration.ofMillis(pauseMillis));
  }

  /** Whether the backup may come from an earlier run than the newest. */
  boolean isOlder() {
    return pause.compareTo(SHORT_PAUSE) > 0;
  }

  /** Whether it certainly does. */
  boolean isMuchOlder() {
    return pause.compareTo(LONG_PAUSE) > 0;
  }

  /** {@link #behind} as text for operators. */
  String text() {
    if (behind.toMinutes() < 2) return behind.toSeconds() + " s";
    return behind.toHours() < 2 ? behind.toMinutes() + " min" : behind.toHours() + " h";
  }
}
