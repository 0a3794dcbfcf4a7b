package io.gramme.service.overview.findings;

import io.gramme.documents.overview.Move;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.service.overview.findings.MemberState.Condition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the problems of a cluster. Each states what is wrong, the effect, and the repair. */
public record Findings(ClusterState cluster) {

  /** It states nothing about other problems. */
  static final String NO_EFFECT = "This does not affect clients";

  /** The problems, most severe first. */
  public List<Problem> problems() {
    List<Problem> found = new ArrayList<>();
    if (cluster.ring().isEmpty()) {
      cluster.members().forEach(member -> found.add(withoutRing(member)));
      return found;
    }
    RingHealth ring = cluster.ring().get();
    for (MemberState member : cluster.members())
      found.addAll(new MemberFindings(cluster, ring, member).problems());
    found.addAll(new DuplicateFindings(cluster).problems());
    found.addAll(new QuorumFindings(cluster, ring).problems());
    found.addAll(new VoteFindings(cluster, ring).problems());
    found.addAll(new KeyFindings(cluster).problems());
    found.addAll(new SettingFindings(cluster).problems());
    found.addAll(new LateFindings(cluster).problems());
    found.addAll(new BacklogFindings(cluster).problems());
    found.addAll(new ExperienceFindings(cluster).problems());
    new BlockedTransfers(cluster, ring).problem().ifPresent(found::add);
    new RedisFindings(cluster).problem().ifPresent(found::add);
    new OpenRingFindings(cluster).problem().ifPresent(found::add);
    addFailingTransfers(found);
    found.addAll(new BackupFindings(cluster).problems());
    addPause(found);
    addStagedChanges(found);
    addVersions(found);
    found.sort(Comparator.comparing(Problem::severity));
    return found;
  }

  private Problem withoutRing(MemberState member) {
    if (member.report().isReadingRing())
      return new Problem(
          Severity.WARNING,
          "member_not_ready",
          List.of(member.id()),
          member.sinceMillis(),
          member.id() + " has not read its ring from disk yet.",
          "It rejects all requests for data until then.",
          "Wait for the end of the start. Show the state of this node:",
          cluster.commandLine().commandAt(member, "status"));
    if (!member.report().waitingFor().isEmpty())
      return new Problem(
          Severity.INFO,
          "waiting_for_ring",
          List.of(member.id()),
          member.sinceMillis(),
          member.id() + " waits until it can join a ring.",
          "It rejects all requests for data until then.",
          "On a member of the ring, use the commands plan and commit. Show the state of this node:",
          cluster.commandLine().commandAt(member, "status"));
    return new Problem(
        Severity.WARNING,
        "no_ring",
        List.of(member.id()),
        0,
        member.id() + " has no ring yet.",
        "It rejects all requests for data.",
        "To join the ring of another node, use the command join with the address of that node. To"
            + " create a new ring:",
        cluster.commandLine().program() + " create " + member.http());
  }

  private void addFailingTransfers(List<Problem> found) {
    SortedMap<String, List<Move>> failing =
        cluster.moves().stream()
            .filter(move -> move.isFailingAt(cluster.nowMillis()))
            .collect(Collectors.groupingBy(Move::to, TreeMap::new, Collectors.toList()));
    failing.forEach((to, moves) -> {
      Count transfers = new Count(moves.size(), "transfer");
      Repair repair = repairOfTransfers(to);
      found.add(
          new Problem(
              Severity.WARNING,
              "transfers_failing",
              List.of(to),
              moves.stream().mapToLong(Move::failingSinceMillis).min().orElse(0),
              transfers + " to " + to + transfers.verb(" fails.", " fail."),
              effectOfWaitingTransfers("these")
                  + " "
                  + to
                  + " retries automatically. Last error: "
                  + moves.get(0).lastError(),
              repair.advice(),
              repair.command()));
    });
  }

  private Repair repairOfTransfers(String to) {
    Optional<MemberState> receiver =
        cluster.members().stream().filter(member -> member.id().equals(to)).findFirst();
    Optional<MemberState> joining = receiver.filter(it -> it.condition() == Condition.JOINING);
    String members = cluster.commandLine().command("members");
    if (receiver.filter(it -> it.report().rejectsWrites()).isEmpty())
      return new Repair(
          "If the source is unreachable, bring it back."
              + (joining.isEmpty() ? "" : " The commands leave and commit take the join back.")
              + " Show all members:",
          members);
    String advice = "They continue when the disk of " + to + " accepts writes.";
    return joining
        .map(it -> new Repair(advice + " Or take its join back:", cluster.commandToTakeBack(it)))
        .orElse(new Repair(advice + " Show all members:", members));
  }

  /** In the joint stage, consensus rounds also need a majority of the new replicas. */
  private String effectOfWaitingTransfers(String which) {
    RingHealth ring = cluster.ring().orElseThrow();
    return ring.failing().hasConsistentTypes() || ring.votes().withoutMajority() > 0
        ? "New replicas vote only at the end of their transfer." + ring.votes().effect()
        : NO_EFFECT + ": the previous replicas still serve " + which + " partitions.";
  }

  private void addPause(List<Problem> found) {
    List<String> paused =
        cluster.members().stream()
            .filter(member -> member.report().transfers().isPaused())
            .map(MemberState::id)
            .toList();
    if (paused.isEmpty()) return;
    found.add(
        new Problem(
            Severity.INFO,
            "transfers_paused",
            paused,
            0,
            "Transfers are paused.",
            effectOfWaitingTransfers("all"),
            "Resume the transfers:",
            cluster.commandLine().command("resume")));
  }

  private void addStagedChanges(List<Problem> found) {
    List<String> changes = cluster.staged().changes();
    if (changes.isEmpty()) return;
    Count count = new Count(changes.size(), "change");
    found.add(
        new Problem(
            Severity.INFO,
            "changes_staged",
            List.of(),
            cluster.staged().sinceMillis(),
            count + " of the ring" + count.verb(" is", " are") + " staged and not committed.",
            NO_EFFECT + ". After a commit: " + new Names(changes) + ".",
            "The command clear discards the changes. Show the plan, which contains the command for"
                + " the commit:",
            cluster.commandLine().command("plan")));
  }

  private void addVersions(List<Problem> found) {
    List<String> versions =
        cluster.members().stream()
            .map(MemberState::version)
            .filter(version -> !version.isEmpty())
            .distinct()
            .sorted()
            .toList();
    if (versions.size() < 2) return;
    found.add(
        new Problem(
            Severity.INFO,
            "versions_differ",
            List.of(),
            0,
            "The members run different versions: " + new Names(versions) + ".",
            NO_EFFECT + ". This is normal during an upgrade.",
            "Upgrade the remaining members. Show the version of each:",
            cluster.commandLine().command("members")));
  }
}
