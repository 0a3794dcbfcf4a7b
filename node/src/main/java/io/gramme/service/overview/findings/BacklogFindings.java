package io.gramme.service.overview.findings;

import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.platform.stats.Backlogs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Finds the kinds of cleanup that do not catch up. Members with the same kind share a problem. */
record BacklogFindings(ClusterState cluster) {
  /** The limit of the alert {@code GrammeBacklogGrows}. A burst of deletes takes less time. */
  private static final Duration LIMIT = Duration.ofMinutes(15);

  private static final String DISK_FILLS = "Dead data stay on the disk, and can fill it.";

  private record Remedy(String work, String effect, String advice) {}

  List<Problem> problems() {
    List<Problem> found = new ArrayList<>();
    for (Backlogs.Work work : Backlogs.Work.values()) {
      List<MemberState> behind =
          cluster.members().stream().filter(it -> seconds(it, work) >= LIMIT.toSeconds()).toList();
      if (!behind.isEmpty()) found.add(problem(work, behind));
    }
    return found;
  }

  private static long seconds(MemberState member, Backlogs.Work work) {
    return member.report().backlogSeconds().getOrDefault(work.name().toLowerCase(Locale.ROOT), 0L);
  }

  private Problem problem(Backlogs.Work work, List<MemberState> behind) {
    List<String> ids = behind.stream().map(MemberState::id).toList();
    MemberState worst = Collections.max(behind, Comparator.comparingLong(it -> seconds(it, work)));
    Remedy remedy = remedy(work);
    return new Problem(
        Severity.WARNING,
        "backlog_grows",
        ids,
        cluster.nowMillis() - TimeUnit.SECONDS.toMillis(seconds(worst, work)),
        remedy.work() + " does not catch up at " + Names.first(ids) + ".",
        remedy.effect(),
        remedy.advice()
            + " If the member is busy, add one, or raise gramme.admission.min-slices-per-second."
            + " Show its load:",
        cluster.commandLine().beside(worst, "vmstat 1 5"));
  }

  private static Remedy remedy(Backlogs.Work work) {
    return switch (work) {
      case EXPIRY ->
          new Remedy(
              "The removal of expired values",
              DISK_FILLS,
              "Correct any wrong clock, or raise gramme.expiry.slice-limit.");
      case REAPING ->
          new Remedy(
              "The reaping of tombstones",
              DISK_FILLS,
              "It needs all members, and waits for hints: bring back or remove a missing member."
                  + " Otherwise raise gramme.tombstones.rounds-limit and the memory.");
      case CHANGE_LOGS ->
          new Remedy("The trimming of change logs", DISK_FILLS, "Check the speed of the disk.");
      case COMPACTION ->
          new Remedy("The compaction of deleted data", DISK_FILLS, "Check the speed of the disk.");
      case HINTS ->
          new Remedy(
              "The delivery of hints",
              "Some writes lack a replica, and reaping waits.",
              "Check the disk of their target, or raise gramme.hints.window.");
    };
  }
}
