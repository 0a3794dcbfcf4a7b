package io.gramme.service.overview.findings;

import io.gramme.documents.overview.IndexBuild;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.StopVerdict;
import io.gramme.documents.overview.StoredHints;
import io.gramme.service.overview.findings.FailingRequests.Affected;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Decides whether an operator can stop one member now, for example for an upgrade. Every bucket
 * must keep its quorums or its majority, and no transfers, hints, enrolments or builds of indexes
 * may be in progress.
 *
 * @param node the id of the member
 * @param isSettled whether no partition moves
 * @param without the requests that fail without this member
 * @param unavoidable those that also fail if all other members are healthy
 * @param endsMajority whether conditional writes fail without this member that would not then
 */
public record StopCheck(
    ClusterState cluster,
    String node,
    boolean isSettled,
    FailingRequests without,
    FailingRequests unavoidable,
    boolean endsMajority) {

  /** The reasons against a stop; empty if there are none. */
  private List<String> reasons(List<String> passing) {
    List<String> reasons = new ArrayList<>();
    for (String clause : without.clauses()) reasons.add("Without " + node + ", " + clause + ".");
    reasons.addAll(passing);
    return reasons;
  }

  /**
   * The reasons for a caller without credentials, which accepts the failures that every stop
   * causes. It waits for their end, so they leave out an overload. They name no bucket.
   */
  public List<String> publicReasons() {
    List<String> reasons = new ArrayList<>();
    if (!without.equals(unavoidable)) {
      for (MemberState member : cluster.members())
        if (!member.isServing()) reasons.add(member.id() + " is " + member.condition() + ".");
      reasons.add("Without " + node + ", requests fail. The command upgrade-check names them.");
    }
    reasons.addAll(
        passingReasons(new ExperienceFindings(cluster).apartFromOverload(), this::lastingHints));
    return reasons;
  }

  /** The reasons that end by themselves, or with a repair. */
  private List<String> passingReasons(
      List<Problem> experienced, ToLongFunction<MemberState> hints) {
    List<String> reasons = new ArrayList<>();
    if (cluster.isStarting()) reasons.add(node + " is starting. Repeat this check.");
    if (endsMajority) reasons.add("Without " + node + ", conditional writes fail for some keys.");
    if (!isSettled) reasons.add("Transfers are in progress.");
    for (MemberState member : cluster.members())
      addReasons(reasons, member, new Count(hints.applyAsLong(member), "hint"));
    // An enrolment needs all other replicas, and the stopped one may not return.
    cluster
        .ring()
        .map(RingHealth::votes)
        .filter(votes -> !List.of(node).containsAll(votes.enrolling()))
        .ifPresent(votes -> reasons.add(votes.sentence()));
    // A restart can be the repair of a problem that only this member has.
    for (Problem problem : experienced)
      if (!problem.members().equals(List.of(node))) reasons.add(problem.text());
    return reasons;
  }

  private long lastingHints(MemberState target) {
    if (!target.isServing()) return target.hintsWaiting();
    return target.hintsWaiting()
        - cluster.members().stream()
            .map(it -> it.report().hints().target(target.id()))
            .filter(StoredHints.Target::isTransient)
            .mapToLong(StoredHints.Target::hints)
            .sum();
  }

  /** A replica that still lacks data must not be the only one that remains. */
  private void addReasons(List<String> reasons, MemberState member, Count hints) {
    if (member.isServing() && member.report().isEmpty())
      reasons.add(member.id() + " has not reported its state in time. Repeat this check.");

    if (hints.number() > 0)
      reasons.add(hints + hints.verb(" waits", " wait") + " for " + member.id() + ".");
    if (member.report().hints().isCounting())
      reasons.add(member.id() + " still counts its hints. Repeat this check.");
    Count repairs = new Count(member.report().hints().pendingRanges(), "partition");
    if (repairs.number() > 0)
      reasons.add(member.id() + " has " + repairs + " to repair with other members.");
    Count unverified = new Count(member.report().unverified().partitions(), "unverified partition");
    if (unverified.number() > 0 && !member.id().equals(node))
      reasons.add(member.id() + " has " + unverified + ".");
    if (member.report().figures().indexBuild().isPresent() && !member.id().equals(node))
      reasons.add(IndexBuild.reasonAgainstStop(member.id()));
  }

  List<String> warnings() {
    if (unavoidable.isEmpty()) return List.of();
    return List.of(
        "Requests for some keys fail during every stop of "
            + node
            + " in "
            + unavoidable.names()
            + ". "
            + remedy()
            + ", or accept it with upgrade-check --accept-failures.");
  }

  private String remedy() {
    if (!unavoidable.hasConsistentTypes()) return "Change their properties";
    boolean hasOthers = !unavoidable.affected().stream().allMatch(Affected::isConsistent);
    return "A consistent key needs three replicas to tolerate a stop. Add members if the ring has"
        + " fewer"
        + (hasOthers ? ", and change the properties of the other buckets" : "");
  }

  /** The result of the check. */
  public StopVerdict verdict() {
    List<String> passing =
        passingReasons(new ExperienceFindings(cluster).problems(), MemberState::hintsWaiting);
    List<String> reasons = reasons(passing);
    boolean canStopWithFailures = without.equals(unavoidable) && passing.isEmpty();
    return new StopVerdict(reasons.isEmpty(), canStopWithFailures, reasons, warnings());
  }
}
