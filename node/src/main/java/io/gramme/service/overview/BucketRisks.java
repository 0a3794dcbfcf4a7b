package io.gramme.service.overview;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.plan.PlanProblem;
import io.gramme.request.coordination.forecast.NodeConditions;
import io.gramme.service.overview.findings.FailingRequests;
import io.gramme.service.overview.findings.Names;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks a change of the ring against the properties of the buckets. The plan itself only considers
 * keys with the ring's number of replicas. An operator can override each problem.
 *
 * @param now the current ring
 * @param target the next version
 */
public record BucketRisks(Ring now, RingVersion target, BucketQuorums quorums) {

  public List<PlanProblem> problems() {
    List<PlanProblem> problems = new ArrayList<>();
    if (target.id().equals(now.id())) return problems;
    addLostKeys(problems);
    addHighQuorums(problems);
    addDisjointMajorities(problems);
    return problems;
  }

  private void addLostKeys(List<PlanProblem> problems) {
    Set<NodeId> remaining = Ring.of(target).participants();
    Map<Integer, Boolean> known = new HashMap<>();
    List<String> names =
        quorums.withReplicas(own ->
            own < target.replicas() && known.computeIfAbsent(own, n -> losesKeys(n, remaining)));
    if (names.isEmpty()) return;
    problems.add(
        new PlanProblem(
            PlanProblem.Kind.LAST_COPIES,
            "all replicas of some keys would be lost in "
                + Names.first(names)
                + ": bring back the node or its disk",
            "keys are lost in " + Names.first(names)));
  }

  private boolean losesKeys(int replicas, Set<NodeId> remaining) {
    for (int partition = 0; partition < now.partitions(); partition++) {
      List<NodeId> nodes = now.groups(partition, replicas).get(0);
      if (Collections.disjoint(nodes, remaining)
          && !Collections.disjoint(nodes, now.participants())) return true;
    }
    return false;
  }

  /** A change that fails no further requests stays possible, also if some fail already. */
  private void addHighQuorums(List<PlanProblem> problems) {
    if (target.members().size() >= now.version().members().size()) return;
    FailingRequests after = failingWhenSettled(target);
    if (after.equals(failingWhenSettled(now.version()))) return;
    for (String clause : after.clauses())
      problems.add(
          new PlanProblem(
              PlanProblem.Kind.QUORUM,
              "after this change, " + clause + ": lower the quorums first",
              "these requests fail until the quorums are lower or the ring has more members"));
  }

  /**
   * In a ring with fewer members than replicas, only the first node collects the keys and promises
   * of the others. Of three or more, a majority can lack that node, and must then overlap every
   * earlier majority. With at most four replicas, it always does.
   */
  private void addDisjointMajorities(List<PlanProblem> problems) {
    int after = target.members().size();
    boolean isAtRisk =
        after >= 3 && after <= target.replicas() - 2 && after < now.version().members().size();
    if (!isAtRisk) return;
    problems.add(
        new PlanProblem(
            PlanProblem.Kind.QUORUM,
            "conditional and consistent writes have %d voters, and need at least %d members to keep every write: add a member first"
                .formatted(target.replicas(), target.replicas() - 1),
            "keys with conditional or consistent writes can return to older values"));
  }

  private FailingRequests failingWhenSettled(RingVersion version) {
    Ring settled = Ring.of(version.withoutMoves());
    return quorums.failing(settled, Set.of(NodeConditions.healthy(settled.participants())));
  }
}
