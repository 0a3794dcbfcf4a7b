package io.gramme.service.overview.findings;

import io.gramme.documents.overview.BackupSchedule;
import io.gramme.documents.overview.LastBackup;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the members without a recent backup, and the faults of the nightly schedule. */
record BackupFindings(ClusterState cluster) {

  private static final String SET_UP =
      "For nightly backups, set gramme.backup.dir and gramme.backup.at on each node, and restart"
          + " one after the other. With that directory, this backs up all members now:";

  List<Problem> problems() {
    return Stream.of(old().or(this::missing), failedRun(), differentSchedules())
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Problem> old() {
    List<MemberState> old = members(backup -> backup.isOldAt(cluster.nowMillis()));
    if (old.isEmpty()) return Optional.empty();
    Repair repair = repairOf(old);
    return Optional.of(
        new Problem(
            Severity.WARNING,
            "backup_old",
            ids(old),
            0,
            have(old) + " no backup of the last " + LastBackup.MAX_AGE.toDays() + " days.",
            Findings.NO_EFFECT + ". A restore would lack all writes since the last backup.",
            repair.advice(),
            repair.command()));
  }

  private Repair repairOf(List<MemberState> old) {
    boolean lacksFolder =
        old.stream().anyMatch(it -> !it.report().figures().hasBackupFolder().orElse(true));
    if (lacksFolder || !unplanned().isEmpty()) return new Repair(SET_UP, backUpAll());
    return old.size() == 1
        ? new Repair("Back up the member:", cluster.commandLine().commandAt(old.get(0), "backup"))
        : new Repair("Back up all members:", backUpAll());
  }

  /** The members on a network that were never backed up, unless the ring has a schedule. */
  private List<MemberState> unplanned() {
    if (!scheduled().isEmpty()) return List.of();
    return members(LastBackup::isRequired).stream()
        .filter(it -> it.report().figures().lastBackupMillis().isEmpty())
        .toList();
  }

  private Optional<Problem> missing() {
    List<MemberState> unplanned = unplanned();
    if (unplanned.isEmpty()) return Optional.empty();
    return Optional.of(
        new Problem(
            Severity.INFO,
            "backup_missing",
            ids(unplanned),
            0,
            have(unplanned) + " no backup yet.",
            "%s. It becomes a warning within %d days."
                .formatted(Findings.NO_EFFECT, LastBackup.MAX_AGE.toDays()),
            SET_UP,
            backUpAll()));
  }

  private Optional<Problem> failedRun() {
    return scheduled().stream()
        .flatMap(it -> scheduleOf(it).error().map(reason -> failedRun(it, reason)).stream())
        .findFirst();
  }

  private Problem failedRun(MemberState initiator, String reason) {
    return new Problem(
        Severity.WARNING,
        "nightly_backup_failed",
        List.of(initiator.id()),
        0,
        "The last nightly backup, which " + initiator.id() + " started, has failed.",
        Findings.NO_EFFECT + ". Reason: " + reason,
        "Correct the cause. Then wait for the next run, or back up all members now:",
        backUpAll());
  }

  private Optional<Problem> differentSchedules() {
    List<MemberState> all = scheduled();
    if (all.stream().map(BackupFindings::settingsOf).distinct().count() < 2)
      return Optional.empty();
    List<String> each = all.stream().map(it -> it.id() + " (" + settingsOf(it) + ")").toList();
    return Optional.of(
        new Problem(
            Severity.INFO,
            "backup_schedules_differ",
            ids(all),
            0,
            "The members have different schedules of backups: " + Names.first(each) + ".",
            Findings.NO_EFFECT
                + ". The time of the running member with the lowest id applies, and the highest"
                + " number to keep.",
            "Give all nodes the same gramme.backup.at and gramme.backup.keep. Then, on each host:",
            cluster.commandLine().command("reload")));
  }

  private static String settingsOf(MemberState member) {
    return "at " + scheduleOf(member).at() + ", keep " + scheduleOf(member).keep();
  }

  private static BackupSchedule scheduleOf(MemberState scheduled) {
    return scheduled.report().backup().schedule().orElseThrow();
  }

  private List<MemberState> scheduled() {
    return members(backup -> backup.schedule().isPresent());
  }

  private List<MemberState> members(Predicate<LastBackup> condition) {
    return cluster.members().stream().filter(it -> condition.test(it.report().backup())).toList();
  }

  private String backUpAll() {
    return cluster.commandLine().command("backup --all");
  }

  private static List<String> ids(List<MemberState> members) {
    return members.stream().map(MemberState::id).toList();
  }

  private static String have(List<MemberState> members) {
    return new Names(ids(members)) + (members.size() == 1 ? " has" : " have");
  }
}
