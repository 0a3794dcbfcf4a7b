package io.gramme.service.backup.nightly;

import io.gramme.documents.overview.BackupSchedule;
import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.StoredHints;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the reports of the members mean for a nightly backup.
 *
 * @param reports of all members by their ids; {@link MemberReport#NONE} of one that has sent none
 * @param isSettled whether no partition is in transfer
 */
record RingOutlook(Map<String, MemberReport> reports, boolean isSettled) {

  /** Whether a member starts the runs: it has the lowest id of the ready ones with a schedule. */
  boolean isInitiator(String id) {
    return reports.entrySet().stream()
        .filter(it -> it.getValue().isReady() && it.getValue().backup().schedule().isPresent())
        .map(Map.Entry::getKey)
        .min(Comparator.naturalOrder())
        .equals(Optional.of(id));
  }

  /** Whether a run that begins now can be complete. */
  boolean isPromising() {
    return isSettled && all().allMatch(RingOutlook::canBeBackedUp);
  }

  private static boolean canBeBackedUp(MemberReport member) {
    return member.isReady()
        && member.figures().hasBackupFolder().orElse(true)
        && !member.backup().isRunning()
        && member.hints().targets().values().stream().noneMatch(RingOutlook::isBacklog);
  }

  private static boolean isBacklog(StoredHints.Target target) {
    return target.hints() > 0 && !target.isTransient();
  }

  /** The highest number of runs that a member wants to keep; 0, for all, if one is unknown. */
  int keep() {
    if (all().anyMatch(MemberReport::isEmpty)) return 0;
    return all()
        .flatMap(it -> it.backup().schedule().stream())
        .mapToInt(BackupSchedule::keep)
        .max()
        .orElse(0);
  }

  private Stream<MemberReport> all() {
    return reports.values().stream();
  }
}
