package io.gramme.service.backup.files;

import io.gramme.core.model.ReapMark;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The time of a backup among the others of its ring.
 *
 * <p>The backups of one {@code backup --all} name their run. They belong together, however long the
 * run takes, and a backup of an earlier run is outdated, however short ago that was.
 *
 * <p>Single backups and those of earlier versions name no run. They belong to the others only if
 * each begins when the one before it ends.
 *
 * @param takenMillis the start of the backup, in milliseconds since 1970
 * @param behind the time until the start of the newest backup
 * @param standing whether it belongs to the last backups
 */
public record BackupAge(long takenMillis, Duration behind, Standing standing) {

  /** The relation of a backup to the newer ones. */
  public enum Standing {
    CURRENT,
    /** Another backup belongs to a later {@code backup --all}. */
    EARLIER_RUN,
    /** A pause separates it from newer backups. */
    BEFORE_PAUSE
  }

  /** The age of a backup that has just ended. */
  public static final BackupAge NEW =
      new BackupAge(Long.MAX_VALUE, Duration.ZERO, Standing.CURRENT);

  /** Shorter than the wait of {@code backup --all} for a paused member. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

  /** A manifest has no end time. This is a sixteenth of the default rate. */
  private static final long SLOW_BYTES_PER_SECOND = 4 << 20;

  private static final Duration LONGEST_BACKUP = Duration.ofHours(12);

  /** The age of one of the backups. */
  static BackupAge of(BackupManifest backup, Collection<BackupManifest> all) {
    long newestMillis = all.stream().mapToLong(BackupManifest::takenMillis).max().orElseThrow();
    return new BackupAge(
        backup.takenMillis(),
        Duration.ofMillis(newestMillis - backup.takenMillis()),
        standing(backup, all));
  }

  /**
   * The reap mark of a backup among the others of its ring. A busy ring reaps during a run, so the
   * marks of its members differ although their backups belong together. This mark therefore
   * consists of times: the backup has the deletes until its run, and knows the reapings before its
   * run.
   *
   * <p>A backup without a run belongs to those that can have followed it without a pause. Until the
   * grace period has passed, the ring reaps no later delete. One without a history can know any
   * reaping.
   *
   * @param members the number of members of its ring
   */
  static ReapMark markOf(BackupManifest backup, int members) {
    long beginMillis = backup.run().map(Instant::toEpochMilli).orElse(backup.takenMillis());
    long othersMillis =
        Math.min(members * (latestEnd(backup) - backup.takenMillis()), LONGEST_BACKUP.toMillis());
    long untilMillis =
        backup.run().isPresent()
            ? beginMillis
            : beginMillis + othersMillis + backup.ringInfo().graceMillis();
    long reapedMillis = backup.history().map(BackupHistory::reapedMillis).orElse(beginMillis);
    return new ReapMark(Math.max(1, untilMillis), Math.min(beginMillis, reapedMillis));
  }

  /**
   * Whether one of the backups is outdated, and the others lack tombstones that it can lack too.
   */
  static boolean canReviveKeys(BackupManifest backup, Collection<BackupManifest> all) {
    return of(backup, all).isOutdated()
        && all.stream().anyMatch(each -> markOf(backup, 0).isOlderThan(markOf(each, 0).agreed()));
  }

  /** Whether its member has missed the last backups. */
  public boolean isOutdated() {
    return standing != Standing.CURRENT;
  }

  private static Standing standing(BackupManifest backup, Collection<BackupManifest> all) {
    if (isOfEarlierRun(backup, all)) return Standing.EARLIER_RUN;
    return isBeforePause(backup, all) ? Standing.BEFORE_PAUSE : Standing.CURRENT;
  }

  private static boolean isOfEarlierRun(BackupManifest backup, Collection<BackupManifest> all) {
    Optional<Instant> own = backup.run();
    return own.isPresent()
        && all.stream().flatMap(each -> each.run().stream()).anyMatch(own.get()::isBefore);
  }

  /** Whether a time follows its run in which none of the backups can have been in progress. */
  private static boolean isBeforePause(BackupManifest backup, Collection<BackupManifest> all) {
    long endMillis = latestEnd(backup);
    Optional<Instant> run = backup.run();
    List<BackupManifest> since =
        all.stream()
            .filter(
                each -> each.takenMillis() >= backup.takenMillis() && !isOfEarlierRun(each, all))
            .sorted(Comparator.comparingLong(BackupManifest::takenMillis))
            .toList();
    for (BackupManifest each : since) {
      boolean isInRun = run.isPresent() && run.equals(each.run());
      if (!isInRun && each.takenMillis() - endMillis > MAX_PAUSE.toMillis()) return true;
      endMillis = Math.max(endMillis, latestEnd(each));
      if (each.run().isPresent()) run = each.run();
    }
    return false;
  }

  private static long latestEnd(BackupManifest backup) {
    long seconds = Math.min(backup.bytes() / SLOW_BYTES_PER_SECOND, LONGEST_BACKUP.toSeconds());
    return backup.takenMillis() + Duration.ofSeconds(seconds).toMillis();
  }

  /** An age as text for operators. */
  public static String text(Duration age) {
    if (age.toMinutes() < 2) return age.toSeconds() + " s";
    if (age.toDays() >= 3) return age.toDays() + " days";
    return age.toHours() < 2 ? age.toMinutes() + " min" : age.toHours() + " h";
  }
}
