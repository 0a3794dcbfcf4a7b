package io.gramme.service.overview.findings;

import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.model.RequestFailure;
import io.gramme.documents.overview.DiskSpace;
import io.gramme.documents.overview.IndexBuild;
import io.gramme.documents.overview.LastBackup;
import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.documents.overview.StoredHints;
import io.gramme.documents.overview.UnverifiedPartitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Finds the problems of one member. */
record MemberFindings(ClusterState cluster, RingHealth ring, MemberState member) {

  private static final double MILLIS = 1e3;
  private static final int MEBIBYTE = 1 << 20;
  private static final long DAMAGE_MILLIS = TimeUnit.DAYS.toMillis(1);

  /** The time until the report of a member shows the repair that a damage has caused. */
  private static final long MIN_REPAIR_MILLIS = TimeUnit.SECONDS.toMillis(5);

  List<Problem> problems() {
    List<Problem> found = new ArrayList<>();
    switch (member.condition()) {
      case UNREACHABLE -> found.add(unreachable());
      case NOT_RESPONDING -> found.add(notResponding());
      case NOT_READY -> found.add(notReady());
      case UP, JOINING, LEAVING -> {}
    }
    MemberReport report = member.report();
    report.disk().filter(DiskSpace::isLow).map(this::lowDisk).ifPresent(found::add);
    report.figures().largeSkewMillis().map(this::wrongClock).ifPresent(found::add);
    if (report.hints().isNearLimit()) found.add(hintsNearLimit(report.hints()));
    addUnverified(found, report.unverified());
    report.figures().indexBuild().map(this::indexBuild).ifPresent(found::add);
    addDamagedTable(found, report.damagedTableSinceMillis());
    addDamage(found, report);
    if (report.backup().hasFailed()) found.add(failedBackup(report.backup()));
    return found;
  }

  private Problem problem(
      Severity severity, String kind, String text, String effect, String advice, String command) {
    return problem(severity, kind, 0, text, effect, advice, command);
  }

  private Problem problem(
      Severity severity,
      String kind,
      long sinceMillis,
      String text,
      String effect,
      String advice,
      String command) {
    return new Problem(
        severity, kind, List.of(member.id()), sinceMillis, text, effect, advice, command);
  }

  private Severity severityOfLoss() {
    return ring.isAffected() ? Severity.CRITICAL : Severity.WARNING;
  }

  private String effectOfLoss() {
    return new ClientEffect(cluster, ring).toString();
  }

  private Problem unreachable() {
    String remark = member.remark();
    boolean isDisplaced = remark.contains(ProbeAnswer.OF_ANOTHER_RING);
    Count hints = new Count(member.hintsWaiting(), "hint");
    String waiting =
        hints.number() == 0
            ? ""
            : " "
                + hints
                + hints.verb(" is", " are")
                + " waiting: "
                + member.id()
                + " receives these writes when it is back.";
    return problem(
        severityOfLoss(),
        "member_unreachable",
        member.sinceMillis(),
        member.id() + " is unreachable" + (isDisplaced ? ": " + remark : "") + ".",
        effectOfLoss() + " If " + member.id() + " still runs, its own clients can fail." + waiting,
        isDisplaced ? adviceBesideOtherRing() : adviceToStart(),
        cluster.commandLine().start(member));
  }

  /** The command lacks the member's run directory: its last report can be from the other node. */
  private String adviceBesideOtherRing() {
    return "The rings exchange no data. Stop the node that has the wrong address or data directory. Then start "
        + member.id()
        + " of this ring"
        + (cluster.commandLine().hasPods()
            ? ":"
            : ", and add --run DIR if it has a run directory of its own:");
  }

  private String adviceToStart() {
    if (cluster.commandLine().hasPods())
      return "Kubernetes restarts its pod, unless the host is silent or the StatefulSet was scaled"
          + " down. If its volume is lost, delete the claim and the pod: the node then takes its"
          + " place again. Show the state of the pod:";
    return "Start it, or resume or reconnect it. Only if it is lost for good, use the command "
        + (member.isLeaving() ? "" : "replace or ")
        + "force-remove. To start it on "
        + member.host()
        + ":";
  }

  private Problem notResponding() {
    return problem(
        severityOfLoss(),
        "member_not_responding",
        member.sinceMillis(),
        member.id() + " does not respond in time.",
        ring.isAffected() ? effectOfLoss() : "Requests that need this member can be slow.",
        "If this lasts longer than a minute, restart the node on " + member.host() + ":",
        cluster.commandLine().restart(member));
  }

  private Problem notReady() {
    return problem(
        severityOfLoss(),
        "member_not_ready",
        member.sinceMillis(),
        member.id() + " is running, but it is not ready.",
        "It rejects requests. " + effectOfLoss(),
        "Show the reason and the next step:",
        cluster.commandLine().commandAt(member, "status"));
  }

  private Problem lowDisk(DiskSpace disk) {
    boolean isFull = disk.isFull();
    String others = cluster.members().size() == 1 ? "" : " They then depend on the other replicas.";
    Repair repair = repairOfLowDisk();
    return problem(
        Severity.CRITICAL,
        "disk_low",
        "The disk of " + member.id() + (isFull ? " is full." : " is almost full."),
        (isFull
                ? "It rejects writes."
                : "Below "
                    + disk.minFreeBytes() / MEBIBYTE
                    + " MiB of free space it rejects writes.")
            + (isFull && ring.isAffected() ? " " + effectOfLoss() : others),
        "Free disk space on " + member.host() + ", or " + repair.advice(),
        repair.command());
  }

  private Repair repairOfLowDisk() {
    if (member.condition() == MemberState.Condition.JOINING)
      return new Repair("take its join back:", cluster.commandToTakeBack(member));
    // Each member stores all keys then, whatever its capacity is.
    if (cluster.members().size() <= ring.replicas())
      return new Repair(
          "add a member. Show its disks:", cluster.commandLine().beside(member, "df -h"));
    return new Repair(
        "transfer partitions to other members:",
        cluster.commandFor(
            List.of("capacity " + member.id() + " " + Math.max(1, member.capacity() / 2))));
  }

  private Problem wrongClock(long skewMillis) {
    return problem(
        Severity.WARNING,
        "clock_skew",
        String.format(
            Locale.ROOT,
            "The clock of %s differs from the others by %.1f s.",
            member.id(),
            skewMillis / MILLIS),
        member.report().figures().ignoresClock()
            ? member.id()
                + " does not use this clock, and deletes no expired values until it is correct."
            : "In buckets with last-write-wins, an older write can replace a newer one.",
        "Correct the clock on " + member.host() + ". With chrony:",
        "chronyc makestep");
  }

  private Problem hintsNearLimit(StoredHints hints) {
    return problem(
        Severity.WARNING,
        "hints_near_limit",
        member.id() + " uses " + hints.usedPercent() + "% of its storage for hints.",
        "When it is full, the unreachable members need a longer repair after their return.",
        "Bring back the unreachable members, or replace them. Show the hints for each:",
        cluster.commandLine().command("hints"));
  }

  /**
   * Members repair this automatically, which takes longer while others are unreachable. It is a
   * problem if it lasts, or if reads fail.
   */
  private void addUnverified(List<Problem> found, UnverifiedPartitions unverified) {
    if (unverified.partitions() == 0 || cluster.isNewRing()) return;
    boolean failsReads =
        ring.failing().has(RequestFailure.READS_OF_LOST_KEYS)
            || ring.failing().has(RequestFailure.READS_OF_MISSING_KEYS);
    if (!failsReads && !unverified.isOverdueAt(cluster.nowMillis())) return;
    Count partitions = new Count(unverified.partitions(), "partition");
    found.add(
        problem(
            Severity.WARNING,
            "partitions_unverified",
            unverified.sinceMillis(),
            partitions + " of " + member.id() + partitions.verb(" is", " are") + " unverified.",
            "Data may be missing, and not all replicas were compared. "
                + (failsReads ? effectOfLoss() : "Its \"not found\" does not count until then."),
            "The members compare them when all are up. Find unreachable members, and bring them back:",
            cluster.commandLine().command("members")));
  }

  private Problem indexBuild(IndexBuild build) {
    return problem(
        Severity.INFO,
        "indexes_building",
        member.id()
            + " builds its indexes: "
            + (build.partitions() - build.partitionsLeft())
            + " of "
            + new Count(build.partitions(), "partition")
            + " are complete.",
        "Index queries use other replicas meanwhile, and fail if too few are complete. Reads and"
            + " writes continue.",
        "Wait for the end of the build. Show its progress:",
        cluster.commandLine().command("status"));
  }

  private void addDamagedTable(List<Problem> found, long sinceMillis) {
    if (sinceMillis == 0) return;
    found.add(
        problem(
            Severity.CRITICAL,
            "table_damaged",
            sinceMillis,
            member.id() + " has a damaged table on its disk.",
            "It cannot read some keys, and may reject all writes, until a start sets the table aside.",
            "It restarts by itself while another member is up, at most three times a day. If it does"
                + " not, check the disk on "
                + member.host()
                + " and restart the node. Show the members:",
            cluster.commandLine().command("members")));
  }

  /** A repaired damage stays as information, because the disk may be faulty. */
  private void addDamage(List<Problem> found, MemberReport report) {
    long atMillis = report.damageMillis();
    if (atMillis == 0 || cluster.nowMillis() - atMillis > DAMAGE_MILLIS) return;
    boolean isCompared =
        cluster.nowMillis() - atMillis >= MIN_REPAIR_MILLIS && !report.hasPendingRepairs();
    List<String> single = ring.buckets().singleReplica();
    boolean isRepaired = isCompared && single.isEmpty();
    String repair =
        isCompared
            ? "The data was compared with the other replicas, and restored from them."
            : "The other replicas restore the data automatically.";
    found.add(
        problem(
            isRepaired ? Severity.INFO : Severity.WARNING,
            "data_damaged",
            atMillis,
            member.id()
                + " found damaged data on its disk"
                + (isRepaired ? ", and repaired it." : "."),
            single.isEmpty()
                ? repair
                : "Keys with one replica may be lost, in "
                    + Names.first(single)
                    + ". Other keys are restored from their replicas.",
            "Check the disk on "
                + member.host()
                + ". If it is faulty, replace the node. Show the repair:",
            cluster.commandLine().command("anti-entropy")));
  }

  private Problem failedBackup(LastBackup backup) {
    return problem(
        Severity.WARNING,
        "backup_failed",
        "The last backup of " + member.id() + " failed.",
        Findings.NO_EFFECT + ". Reason: " + backup.error().orElse(""),
        "Correct the cause, and back up the member again:",
        cluster.commandLine().commandAt(member, "backup"));
  }
}
