package io.gramme.service.overview;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.documents.overview.MemberReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides whether a ready node has caught up after its start, so that the next one may stop. It
 * waits for no silent member, and for nothing that needs one: that member fails its own check,
 * which the caller must read before it stops the first node.
 *
 * @param maxReplicas the highest number of replicas of any key
 * @param members all participants of the ring, with this node; also those outside its Pekko cluster
 *     were asked for a report
 * @param clusterSize the reachable members of this node's Pekko cluster, with itself
 */
record SettledCheck(
    NodeId self, Ring ring, int maxReplicas, List<MemberReply> members, int clusterSize) {

  /**
   * The reasons to wait; empty if there are none.
   *
   * @param unverified the unverified partitions of this node; empty until it knows them
   * @param withoutVote the same for the partitions in which it should vote, and does not
   */
  List<String> reasons(Optional<Set<Integer>> unverified, Optional<Set<Integer>> withoutVote) {
    List<String> reasons = new ArrayList<>();
    for (MemberReply member : members)
      if (responds(member)) reasonOf(member).ifPresent(reasons::add);
    if (reasons.isEmpty() && awaitsCluster())
      reasons.add("not all members that respond are in the Pekko cluster of this node");
    long toVerify = countRepairable(unverified);
    if (toVerify > 0) reasons.add("this node has not verified " + toVerify + " of its partitions");
    long toEnrol = countRepairable(withoutVote);
    if (toEnrol > 0) reasons.add("this node does not vote in " + toEnrol + " of its partitions");
    return reasons;
  }

  /** A node that joins late can still restart its actors. Only a majority creates a cluster. */
  private boolean awaitsCluster() {
    long responding = members.stream().filter(SettledCheck::responds).count();
    return 2 * responding > members.size() && Math.max(1, clusterSize) < responding;
  }

  private static boolean responds(MemberReply member) {
    return member.known().isReachable() || member.hasAnswered();
  }

  private Optional<String> reasonOf(MemberReply member) {
    MemberReport report = member.reported();
    if (member.known().isSelf())
      return report.isReady()
          ? report.figures().indexBuild().map(build -> "this node builds its indexes")
          : Optional.of("this node is starting");
    if (!member.known().isReachable())
      return Optional.of(member.id() + " responds, but is not connected to this node");

    if (!member.hasAnswered()) return Optional.of(member.id() + " has not reported its state");
    if (report.unreachable().contains(self.value()))
      return Optional.of(member.id() + " does not reach this node");
    return report.hints().waitFor(self.value())
        ? Optional.of(member.id() + " has hints or range repairs for this node")
        : Optional.empty();
  }

  /** A verification or an enrolment needs all other replicas of its partition. */
  private long countRepairable(Optional<Set<Integer>> partitions) {
    Set<NodeId> silent =
        members.stream()
            .filter(it -> !responds(it))
            .map(it -> new NodeId(it.id()))
            .collect(Collectors.toSet());
    return IntStream.range(0, ring.partitions())
        .filter(partition -> partitions.map(it -> it.contains(partition)).orElse(true))
        .mapToObj(partition -> ring.replicaNodes(partition, maxReplicas))
        .filter(nodes ->
            nodes.size() > 1 && nodes.contains(self) && Collections.disjoint(nodes, silent))
        .count();
  }
}
