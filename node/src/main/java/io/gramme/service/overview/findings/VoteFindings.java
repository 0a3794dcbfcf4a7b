package io.gramme.service.overview.findings;

import io.gramme.documents.overview.MissingVotes;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import java.util.ArrayList;
import java.util.List;

/** Finds the reasons, beside members that are down, for which replicas lack votes. */
record VoteFindings(ClusterState cluster, RingHealth ring) {

  private record Repair(String cause, String advice, String command) {}

  List<Problem> problems() {
    List<Problem> found = new ArrayList<>();
    VoteFacts votes = ring.votes();
    if (!votes.enrolling().isEmpty()) found.add(enrolling(votes));
    if (!votes.afterRemoval().isEmpty()) found.add(removed(votes.afterRemoval()));
    return found;
  }

  private Problem enrolling(VoteFacts votes) {
    boolean isFailing = ring.failing().hasConsistentTypes();
    boolean isBlocked = !votes.awaited().isEmpty() || !votes.paused().isEmpty();
    Repair repair = repair(votes);
    return new Problem(
        isFailing ? Severity.CRITICAL : isBlocked ? Severity.WARNING : Severity.INFO,
        "replicas_enrolling",
        votes.enrolling(),
        sinceMillis(votes),
        votes.sentence(),
        repair.cause() + effect(votes),
        repair.advice(),
        cluster.commandLine().command(repair.command()));
  }

  private String effect(VoteFacts votes) {
    if (ring.failing().hasConsistentTypes())
      return "Consistent keys need the votes of a majority. " + new ClientEffect(cluster, ring);
    return votes.withoutMajority() > 0
        ? "Conditions need the votes of a majority." + votes.effect()
        : "Every key has a majority, but a further failure can end that.";
  }

  private static Repair repair(VoteFacts votes) {
    if (!votes.awaited().isEmpty())
      return new Repair(
          "The enrolment waits for " + Names.first(votes.awaited()) + ". ",
          "A replica enrols with all other replicas. Start or reconnect them. Remove a member only if"
              + " it is lost for good, and read the risks in the plan. Show the members:",
          "members");
    if (!votes.paused().isEmpty())
      return new Repair(
          "The enrolment waits for paused transfers. ", "Resume the transfers:", "resume");
    return new Repair(
        "",
        "Wait: a replica enrols within seconds, or when it has received its data. Show the"
            + " comparisons:",
        "anti-entropy");
  }

  private long sinceMillis(VoteFacts votes) {
    return cluster.members().stream()
        .filter(member -> votes.enrolling().contains(member.id()))
        .flatMap(member -> member.report().missingVotes().stream())
        .mapToLong(MissingVotes::sinceMillis)
        .filter(millis -> millis != 0)
        .min()
        .orElse(0);
  }

  private Problem removed(FailingRequests failing) {
    return new Problem(
        Severity.CRITICAL,
        "majority_removed",
        List.of(),
        0,
        "Without the removed members, some consistent keys have no majority.",
        failing + " Writes that only the removed members stored are lost.",
        "Requests succeed again when the transfers end. Show them:",
        cluster.commandLine().command("transfers"));
  }
}
