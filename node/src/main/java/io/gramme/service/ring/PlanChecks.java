package io.gramme.service.ring;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanProblem;
import io.gramme.documents.Plan;
import io.gramme.documents.overview.RaisedBucket;
import io.gramme.service.NodeView;
import io.gramme.service.overview.BucketQuorums;
import io.gramme.service.overview.BucketRisks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adds the problems of buckets to a plan. The ring keeper has neither their properties nor the
 * votes of the replicas.
 *
 * @param withoutVote for each member that has reported, the partitions in which it does not vote
 */
record PlanChecks(NodeView view, BucketCatalog catalog, Map<NodeId, Set<Integer>> withoutVote) {

  MembershipPlan checked(MembershipPlan planned) {
    MembershipPlan plan = risksOf(feedRisksOf(planned).checked()).checked();
    List<RaisedBucket> raised = BucketQuorums.raisedBuckets(view.antiEntropy().raised());
    BucketQuorums quorums = BucketQuorums.in(catalog).whileFilling(raised);
    return plan.with(new BucketRisks(ringOf(plan), plan.target(), quorums).problems());
  }

  Plan document(MembershipPlan planned) {
    MembershipPlan plan = checked(planned);
    return new PlanReport(plan, risksOf(plan).ofForce()).document();
  }

  /** The harm to consistent types or change feeds, if the plan removes too many nodes. */
  Optional<String> riskOfRemoval(MembershipPlan plan) {
    return risksOf(plan).lostMajority().map(PlanProblem::message).or(feedRisksOf(plan)::ofLeaving);
  }

  private ConsistentRisks risksOf(MembershipPlan plan) {
    return new ConsistentRisks(ringOf(plan), plan, catalog.consistentTypes(), withoutVote);
  }

  private FeedRisks feedRisksOf(MembershipPlan plan) {
    return new FeedRisks(plan, catalog.replicasOfFeeds());
  }

  private Ring ringOf(MembershipPlan plan) {
    return view.ring().orElseGet(() -> Ring.of(plan.current()));
  }
}
