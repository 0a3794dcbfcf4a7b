package io.gramme.overview;

import io.gramme.model.RequestFailure;
import io.gramme.overview.Problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Finds the problems of one member. */
record MemberFindings(ClusterState cluster, RingHealth ring, MemberState member) {

  static final long MAX_BACKUP_DAYS = 7;

  private static final long MAX_SKEW_MILLIS = 1_000;
  private static final double MILLIS = 1e3;
  private static final int MAX_HINTS_PERCENT = 80;
  private static final int PERCENT = 100;
  private static final int MEBIBYTE = 1 << 20;
  private static final long MAX_UNVERIFIED_MILLIS = TimeUnit.HOURS.toMillis(1);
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
    Report report = member.report();
    addDisk(found, report.part("disk"));
    addClock(found, report.part("figures"));
    addHints(found, report.part("hints"));
    addUnverified(found, report.part("unverified"));
    addDamagedTable(found, report.number("damaged_table_since_millis"));
    addDamage(found, report);
    addBackup(found, report.part("backup"));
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
        member.id() + " is unreachable.",
        effectOfLoss() + " If " + member.id() + " still runs, its own clients can fail." + waiting,
        "If it is lost for good, use the command "
            + (member.isLeaving() ? "" : "replace or ")
            + "force-remove. Otherwise start the node on "
            + member.host()
            + ":",
        member.installation().start());
  }

  private Problem notResponding() {
    return problem(
        severityOfLoss(),
        "member_not_responding",
        member.sinceMillis(),
        member.id() + " does not respond in time.",
        ring.isAffected() ? effectOfLoss() : "Requests that need this member can be slow.",
        "If this lasts longer than a minute, restart the node on " + member.host() + ":",
        member.installation().restart());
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

  /** The member warns at twice the free space below which it rejects writes. */
  private void addDisk(List<Problem> found, Report disk) {
    long min = disk.number("min_free_bytes");
    long free = disk.number("free_bytes");
    if (disk.isEmpty() || free >= 2 * min) return;
    boolean isFull = free < min;
    String others = cluster.members().size() == 1 ? "" : " They then depend on the other replicas.";
    // Otherwise each member stores all keys, whatever its capacity is.
    boolean canTransfer = cluster.members().size() > ring.replicas();
    String advice = "Free disk space on " + member.host();
    CommandLine line = cluster.commandLine();
    found.add(
        problem(
            Severity.CRITICAL,
            "disk_low",
            "The disk of " + member.id() + (isFull ? " is full." : " is almost full."),
            (isFull
                    ? "It rejects writes."
                    : "Below " + min / MEBIBYTE + " MiB of free space it rejects writes.")
                + (isFull && ring.isAffected() ? " " + effectOfLoss() : others),
            canTransfer
                ? advice + ", or transfer partitions to other members:"
                : advice + ", or add a member. Show its disks:",
            canTransfer
                ? line.command("capacity " + member.id() + " " + Math.max(1, member.capacity() / 2))
                    + " && "
                    + line.command("commit")
                : "df -h"));
  }

  /** A member whose clock is far from the others does not use it. */
  private void addClock(List<Problem> found, Report figures) {
    long skewMillis = figures.number("clock_skew_millis");
    if (Math.abs(skewMillis) <= MAX_SKEW_MILLIS) return;
    found.add(
        problem(
            Severity.WARNING,
            "clock_skew",
            String.format(
                Locale.ROOT,
                "The clock of %s differs from the others by %.1f s.",
                member.id(),
                Math.abs(skewMillis) / MILLIS),
            figures.number("clock_jump_millis") != 0
                ? member.id()
                    + " does not use this clock, and deletes no expired values until it is correct."
                : "In buckets with last-write-wins, an older write can replace a newer one.",
            "Correct the clock on " + member.host() + ". With chrony:",
            "chronyc makestep"));
  }

  private void addHints(List<Problem> found, Report hints) {
    long limit = hints.number("bytes_limit");
    long percent = limit == 0 ? 0 : hints.number("bytes") * PERCENT / limit;
    if (percent < MAX_HINTS_PERCENT) return;
    found.add(
        problem(
            Severity.WARNING,
            "hints_near_limit",
            member.id() + " uses " + percent + "% of its storage for hints.",
            "When it is full, the unreachable members need a longer repair after their return.",
            "Start the unreachable members, or replace them. Show the hints for each:",
            cluster.commandLine().command("hints")));
  }

  /**
   * Members repair this automatically, which takes longer while others are unreachable. It is a
   * problem if it lasts, or if reads fail.
   */
  private void addUnverified(List<Problem> found, Report unverified) {
    if (unverified.number("partitions") == 0) return;
    long since = unverified.number("since_millis");
    boolean failsReads =
        ring.failing().has(RequestFailure.READS_OF_LOST_KEYS)
            || ring.failing().has(RequestFailure.READS_OF_MISSING_KEYS);
    if (!failsReads && (since == 0 || cluster.nowMillis() - since < MAX_UNVERIFIED_MILLIS)) return;
    Count partitions = new Count(unverified.number("partitions"), "partition");
    found.add(
        problem(
            Severity.WARNING,
            "partitions_unverified",
            since,
            partitions + " of " + member.id() + partitions.verb(" is", " are") + " unverified.",
            "Data may be missing, and not all replicas were compared. "
                + (failsReads ? effectOfLoss() : "Its \"not found\" does not count until then."),
            "The members compare them when all are up. Find unreachable members, and start them:",
            cluster.commandLine().command("members")));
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
  private void addDamage(List<Problem> found, Report report) {
    long atMillis = report.number("damage_millis");
    if (atMillis == 0 || cluster.nowMillis() - atMillis > DAMAGE_MILLIS) return;
    boolean isCompared =
        cluster.nowMillis() - atMillis >= MIN_REPAIR_MILLIS
            && report.part("unverified").number("partitions") == 0
            && report.part("hints").number("pending_ranges") == 0;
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

  private void addBackup(List<Problem> found, Report backup) {
    if (!backup.text("state").equals("failed")) return;
    found.add(
        problem(
            Severity.WARNING,
            "backup_failed",
            "The last backup of " + member.id() + " failed.",
            Findings.NO_EFFECT + ". Reason: " + backup.text("error"),
            "Correct the cause, and back up the member again:",
            cluster.commandLine().commandAt(member, "backup")));
  }

  /** A member that was never backed up counts from its start. */
  static boolean hasOldBackup(MemberState member, long nowMillis) {
    long last = member.report().part("backup").number("last_millis");
    return last > 0 && nowMillis - last > TimeUnit.DAYS.toMillis(MAX_BACKUP_DAYS);
  }
}
