package io.gramme.service.overview;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.TransferProgress;
import io.gramme.documents.overview.MemberReport;
import io.gramme.request.coordination.forecast.NodeConditions;
import io.gramme.service.overview.findings.FailingRequests;
import io.gramme.service.overview.findings.MemberState;
import io.gramme.service.overview.findings.VoteFacts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares the replicas that should vote in a ring with the reports of the members. Immutable. */
final class RingVotes {

  private final Ring ring;
  private final int maxReplicas;
  private final FailingRequests afterRemoval;
  private final Map<NodeId, Set<Integer>> expected = new HashMap<>();

  /**
   * @param maxReplicas the highest number of replicas of any key
   * @param afterRemoval the requests for consistent keys that fail although all participants vote
   */
  RingVotes(Ring ring, int maxReplicas, FailingRequests afterRemoval) {
    this.ring = ring;
    this.maxReplicas = maxReplicas;
    this.afterRemoval = afterRemoval;
    for (int partition = 0; partition < ring.partitions(); partition++)
      for (NodeId voter : ring.voters(partition))
        expected.computeIfAbsent(voter, first -> new HashSet<>()).add(partition);
  }

  /** For some of these members, the partitions in which they report no vote. */
  Map<NodeId, Set<Integer>> withoutVote(List<MemberState> members) {
    Map<NodeId, Set<Integer>> all = new HashMap<>();
    for (MemberState member : members) {
      Set<Integer> some = withoutVote(member);
      if (!some.isEmpty()) all.put(new NodeId(member.id()), some);
    }
    return all;
  }

  /** A member that reports nothing about its votes has just started, or has none. */
  private Set<Integer> withoutVote(MemberState member) {
    MemberReport report = member.report();
    if (report.isEmpty()) return Set.of();
    Set<Integer> own = expectedOf(member);
    return report
        .missingVotes()
        .map(votes -> votes.partitions().stream().filter(own::contains).collect(Collectors.toSet()))
        .orElse(own);
  }

  private Set<Integer> expectedOf(MemberState member) {
    return expected.getOrDefault(new NodeId(member.id()), Set.of());
  }

  /** The number of replicas that are not known to vote. */
  int missing(List<MemberState> members) {
    return members.stream()
        .map(it -> it.isServing() && !it.report().isEmpty() ? withoutVote(it) : expectedOf(it))
        .mapToInt(Set::size)
        .sum();
  }

  /** The number of partitions whose voters have no majority in one of these views. */
  int withoutMajority(Set<NodeConditions> views) {
    return (int)
        IntStream.range(0, ring.partitions())
            .filter(partition -> !views.stream().allMatch(view -> hasMajority(view, partition)))
            .count();
  }

  private boolean hasMajority(NodeConditions view, int partition) {
    Predicate<NodeId> counts = node -> view.votes(node, partition) && view.acceptsWrites(node);
    return ring.groups(partition, ring.version().replicas()).stream()
        .allMatch(group -> 2 * group.stream().filter(counts).count() > group.size());
  }

  VoteFacts facts(MemberViews views, int withoutMajority) {
    List<String> enrolling = new ArrayList<>();
    List<String> paused = new ArrayList<>();
    Set<Integer> partitions = new HashSet<>();
    SortedSet<String> awaited = new TreeSet<>();
    Set<NodeId> serving = views.ids();
    for (MemberState member : views.serving()) {
      Set<Integer> some = withoutVote(member);
      if (some.isEmpty()) continue;
      enrolling.add(member.id());
      partitions.addAll(some);
      for (NodeId peer : neededFor(some))
        if (!serving.contains(peer) || member.report().unreachable().contains(peer.value()))
          awaited.add(peer.value());
      NodeId node = new NodeId(member.id());
      if (member.report().transfers().isPaused()
          && some.stream().anyMatch(it -> isNew(it, node, TransferProgress.COMPLETE)))
        paused.add(member.id());
    }
    return new VoteFacts(
        enrolling, partitions.size(), List.copyOf(awaited), paused, afterRemoval, withoutMajority);
  }

  /** A comparison includes the further replicas of buckets with a higher {@code n_val}. */
  private Set<NodeId> neededFor(Set<Integer> partitions) {
    Set<NodeId> needed = new HashSet<>();
    for (int partition : partitions)
      for (NodeId node : ring.replicaNodes(partition, maxReplicas))
        if (!isNew(partition, node, TransferProgress.READY)) needed.add(node);
    needed.retainAll(ring.participants());
    return needed;
  }

  /**
   * Whether a node becomes a replica of a partition, and has not reached a step of its transfer.
   */
  private boolean isNew(int partition, NodeId node, TransferProgress reached) {
    return ring.gaining(partition).contains(node)
        && !ring.groups(partition, ring.version().replicas()).get(0).contains(node)
        && !ring.progress().has(partition, node, reached);
  }
}
