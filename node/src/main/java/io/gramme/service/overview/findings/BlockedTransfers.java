package io.gramme.service.overview.findings;

import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.service.overview.findings.MemberState.Condition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the unreachable members that prevent the end of a ring change, and the way out. */
record BlockedTransfers(ClusterState cluster, RingHealth ring) {

  /** The problem; empty if no transfer waits for an unreachable member. */
  Optional<Problem> problem() {
    List<MemberState> absent =
        cluster.members().stream()
            .filter(member -> member.condition() == Condition.UNREACHABLE)
            .filter(member -> ring.awaited().contains(member.id()))
            .toList();
    if (absent.isEmpty()) return Optional.empty();
    List<String> ids = absent.stream().map(MemberState::id).toList();
    Repair repair = repair(absent);
    String returns = ids.size() == 1 ? "it returns" : "they return";
    return Optional.of(
        new Problem(
            Severity.WARNING,
            "transfers_blocked",
            ids,
            absent.stream().mapToLong(MemberState::sinceMillis).min().orElse(0),
            "Transfers wait for " + new Names(ids) + ".",
            "The change of the ring does not end until " + returns + ".",
            repair.advice(),
            repair.command()));
  }

  private Repair repair(List<MemberState> absent) {
    boolean hasOtherOwner =
        cluster.members().stream().anyMatch(each -> !each.isLeaving() && !absent.contains(each));
    return hasOtherOwner ? removal(absent) : replacement(absent);
  }

  /** The operator reads the plan first if a commit could lose keys or apply other changes. */
  private Repair removal(List<MemberState> absent) {
    CommandLine line = cluster.commandLine();
    String removals =
        absent.stream()
            .map(member -> line.command("force-remove " + member.id()) + " && ")
            .collect(Collectors.joining());
    String advice =
        "Remove a member only if it is lost for good: writes that no other member stores are lost"
            + " with it.";
    return ring.isAffected() || !cluster.staged().changes().isEmpty()
        ? new Repair(
            advice + " Stage the removal, and read the risks before commit --force:",
            removals + line.command("plan"))
        : new Repair(advice + " Remove and commit:", removals + line.command("commit --force"));
  }

  /** A ring cannot lose its last owner of partitions. */
  private Repair replacement(List<MemberState> absent) {
    String owner = absent.stream().filter(each -> !each.isLeaving()).findFirst().orElseThrow().id();
    CommandLine line = cluster.commandLine();
    return new Repair(
        "If " + owner + " is lost for good, start a new node at HOST:PORT, and let it take over:",
        line.command("replace " + owner + " HOST:PORT") + " && " + line.command("commit --force"));
  }
}
