package io.gramme.service.overview;

import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.forecast.NodeConditions;
import io.gramme.service.overview.findings.MemberState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The conditions of the nodes, as the serving members see them. They differ if a connection fails.
 *
 * @param serving the members whose replicas are available
 * @param withoutVote for some members, the partitions in which they have not enrolled
 */
record MemberViews(List<MemberState> serving, Map<NodeId, Set<Integer>> withoutVote) {

  /** Each view needs a forecast. Those with the fewest reachable nodes count. */
  private static final int MAX_VIEWS = 16;

  /** The views after a member has stopped. */
  MemberViews without(NodeId node) {
    return new MemberViews(
        serving.stream().filter(each -> !each.id().equals(node.value())).toList(), withoutVote);
  }

  /** The ids of the serving members. */
  Set<NodeId> ids() {
    return ids(member -> true);
  }

  /** The different views; at least one. */
  Set<NodeConditions> conditions() {
    Set<NodeId> rejecting = ids(member -> member.report().rejectsWrites());
    Map<NodeId, Set<Integer>> unverified = unverified();
    Stream<List<String>> missed = serving.stream().map(each -> each.report().unreachable());
    return (serving.isEmpty() ? Stream.of(List.<String>of()) : missed)
        .distinct()
        .map(unreachable -> ids(member -> !unreachable.contains(member.id())))
        .distinct()
        .sorted(Comparator.comparing(Set::size))
        .limit(MAX_VIEWS)
        .map(reachable -> new NodeConditions(reachable, rejecting, unverified, withoutVote))
        .collect(Collectors.toSet());
  }

  private Set<NodeId> ids(Predicate<MemberState> test) {
    return serving.stream()
        .filter(test)
        .map(member -> new NodeId(member.id()))
        .collect(Collectors.toSet());
  }

  private Map<NodeId, Set<Integer>> unverified() {
    Map<NodeId, Set<Integer>> all = new HashMap<>();
    for (MemberState member : serving) {
      Set<Integer> some = Set.copyOf(member.report().unverified().numbers());
      if (!some.isEmpty()) all.put(new NodeId(member.id()), some);
    }
    return all;
  }
}
