package io.gramme.service.ring;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.ChangeFeeds;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanProblem;
import io.gramme.service.overview.findings.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Where a change of the ring makes the consumers of change feeds resynchronize, or ends the feeds.
 *
 * @param feeds the types and buckets with a feed, each with its number of replicas
 */
record FeedRisks(MembershipPlan plan, Map<Scope, Integer> feeds) {

  /** The plan with the problem and the warning of change feeds. */
  MembershipPlan checked() {
    MembershipPlan checked = plan.with(tooManyMembers().stream().toList());
    return ofLeaving().or(this::ofJoining).map(checked::withWarning).orElse(checked);
  }

  /** The warning if the logs of the nodes that leave are a majority for some feed. */
  Optional<String> ofLeaving() {
    int leaving = membersOnlyIn(plan.current(), plan.target());
    return subject(replicas -> isMajority(leaving, replicas))
        .map(subject ->
            "%s lose the logs of %s: their consumers receive 410 and resynchronize%s"
                .formatted(
                    subject,
                    leaving == 1 ? "a node" : leaving + " nodes",
                    leaving == 1 ? "" : ". Remove one node per commit instead"));
  }

  /** A consumer cannot prove that a node which joined in its absence still has its first log. */
  private Optional<String> ofJoining() {
    int changing =
        membersOnlyIn(plan.current(), plan.target()) + membersOnlyIn(plan.target(), plan.current());
    return subject(replicas -> isMajority(changing, replicas))
        .map(subject ->
            subject
                + " can return 410 to a consumer that pauses during this change for longer"
                + " than gramme.tombstones.reap-delay");
  }

  private Optional<PlanProblem> tooManyMembers() {
    int members = plan.target().members().size();
    if (members <= Math.max(ChangeFeeds.MAX_MEMBERS, plan.current().members().size()))
      return Optional.empty();
    return subject(replicas -> true)
        .map(subject ->
            new PlanProblem(
                PlanProblem.Kind.FEEDS,
                "%s need a ring of at most %d members, and this one would have %d: turn them off first"
                    .formatted(subject, ChangeFeeds.MAX_MEMBERS, members),
                "cursors grow with each member, until the change feeds return 503"));
  }

  /** A ring with fewer members than replicas has fewer logs of a key. */
  private boolean isMajority(int logs, int replicas) {
    int fewest = Math.min(plan.current().members().size(), plan.target().members().size());
    return 2 * logs > Math.min(replicas, fewest);
  }

  /** Names the feeds whose number of replicas matches; empty if there are none. */
  private Optional<String> subject(IntPredicate matches) {
    List<String> names =
        feeds.keySet().stream()
            .filter(scope -> matches.test(feeds.get(scope)))
            .map(Scope::label)
            .sorted()
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of("change feeds (" + Names.first(names) + ")");
  }

  private static int membersOnlyIn(RingVersion version, RingVersion other) {
    Set<NodeId> others = other.members().stream().map(Member::id).collect(Collectors.toSet());
    return (int) version.members().stream().filter(each -> !others.contains(each.id())).count();
  }
}
