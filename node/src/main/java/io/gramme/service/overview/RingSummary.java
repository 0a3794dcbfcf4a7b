package io.gramme.service.overview;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.IneffectiveProperty;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.ReplicaAvailability;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.documents.overview.RaisedBucket;
import io.gramme.documents.overview.RingOverview;
import io.gramme.request.coordination.forecast.NodeConditions;
import io.gramme.service.overview.BucketQuorums.Entry;
import io.gramme.service.overview.findings.BucketFacts;
import io.gramme.service.overview.findings.BucketFacts.WithoutEffect;
import io.gramme.service.overview.findings.FailingRequests;
import io.gramme.service.overview.findings.MemberState;
import io.gramme.service.overview.findings.Names;
import io.gramme.service.overview.findings.RingHealth;
import io.gramme.service.overview.findings.VoteFacts;
import io.gramme.service.status.RingReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The parts of an overview that only depend on the ring, the bucket properties and the serving
 * members. They seldom change, and need most of the time of a document, so successive documents
 * share them. Thread-safe.
 */
final class RingSummary {

  /** Those of now and without this node; and the same before a change. */
  private static final int MAX_FORECASTS = 4;

  private final Ring ring;
  private final BucketCatalog catalog;
  private final boolean writesFormat6;
  private final Map<NodeId, Double> ideal;
  private final List<String> owners;
  private final List<String> violations;
  private final Set<String> awaited;
  private final BucketQuorums quorums;
  private final int defaultReplicas;
  private final BucketFacts buckets;
  private final Optional<RingVotes> votes;
  private final Map<Set<NodeConditions>, FailingRequests> forecasts = new HashMap<>();
  private final Map<NodeId, FailingRequests> unavoidable = new HashMap<>();
  private final Map<Set<NodeId>, ReplicaAvailability> availabilities = new HashMap<>();

  /**
   * @param writesFormat6 whether conditions in ordinary buckets need votes
   */
  RingSummary(Ring ring, BucketCatalog catalog, List<RaisedBucket> raised, boolean writesFormat6) {
    this.writesFormat6 = writesFormat6;
    this.ring = ring;
    this.catalog = catalog;
    RingVersion version = ring.version();
    ideal = version.claim().ideal();
    owners = version.owners().stream().map(NodeId::value).toList();
    violations = RingReport.avoidable(version.violations());
    int maxReplicas = Math.max(version.replicas(), catalog.maxReplicas());
    awaited = ring.awaited(maxReplicas).stream().map(NodeId::value).collect(Collectors.toSet());
    quorums = BucketQuorums.in(catalog).whileFilling(raised);
    int members = version.members().size();
    defaultReplicas = Math.min(BucketProperties.DEFAULT_TYPE.replicas(), members);
    Set<NodeConditions> healthy = Set.of(NodeConditions.healthy(ring.participants()));
    buckets =
        new BucketFacts(
            quorums.withReplicas(own -> own < defaultReplicas),
            quorums.withReplicas(own -> Math.min(own, members) == 1),
            raised.stream().map(String::valueOf).toList(),
            quorums.failing(ring, healthy, entry -> !entry.isConsistent()),
            withoutEffect(catalog));
    votes =
        writesFormat6 || catalog.hasConsistentTypes()
            ? Optional.of(
                new RingVotes(
                    ring,
                    maxReplicas,
                    quorums.whileFilling(List.of()).failing(ring, healthy, Entry::isConsistent)))
            : Optional.empty();
  }

  private static WithoutEffect withoutEffect(BucketCatalog catalog) {
    int count = 0;
    List<String> first = new ArrayList<>();
    for (var each : IneffectiveProperty.in(catalog).entrySet()) {
      for (IneffectiveProperty property : each.getValue()) {
        if (count++ < Names.MAX_NAMES)
          first.add("In " + BucketQuorums.name(each.getKey()) + ", " + property.sentence() + ".");
      }
    }
    return new WithoutEffect(count, first);
  }

  /** Whether this is the summary of the same objects. */
  boolean isOf(
      Ring otherRing, BucketCatalog otherCatalog, List<RaisedBucket> raised, boolean inFormat6) {
    return writesFormat6 == inFormat6
        && ring == otherRing
        && catalog == otherCatalog
        && quorums.raised().equals(raised);
  }

  Ring ring() {
    return ring;
  }

  /** The number of partitions that a member should own; 0 if it is leaving. */
  double idealPartitions(String member) {
    return RingReport.rounded(ideal.getOrDefault(new NodeId(member), 0.0));
  }

  /** The conditions of the nodes, as the serving ones among these members see them. */
  MemberViews views(List<MemberState> members) {
    List<MemberState> serving = members.stream().filter(MemberState::isServing).toList();
    return new MemberViews(serving, votes.map(all -> all.withoutVote(serving)).orElse(Map.of()));
  }

  /** The availability of the replicas, and its effect on requests. */
  synchronized RingHealth health(List<MemberState> members) {
    MemberViews views = views(members);
    Set<NodeId> serving = views.ids();
    if (!availabilities.containsKey(serving)) {
      availabilities.clear();
      int replicas = Math.min(ring.version().replicas(), ring.version().members().size());
      availabilities.put(serving, ReplicaAvailability.of(ring, replicas, serving::contains));
    }
    return new RingHealth(
        defaultReplicas,
        availabilities.get(serving),
        failing(views.conditions()),
        buckets,
        votes
            .map(all -> all.facts(views, withoutMajority(views.conditions())))
            .orElse(VoteFacts.NONE),
        awaited,
        new LostReplicas(ring, quorums).bucketsOf(members));
  }

  /** Whether a stop makes conditions fail that it would not if all other members were healthy. */
  boolean stopEndsMajority(NodeId node, List<MemberState> members) {
    Set<NodeId> others = new HashSet<>(ring.participants());
    others.remove(node);
    return withoutMajority(views(members).without(node).conditions())
        > withoutMajority(Set.of(NodeConditions.healthy(others)));
  }

  private int withoutMajority(Set<NodeConditions> views) {
    return writesFormat6 ? votes.orElseThrow().withoutMajority(views) : 0;
  }

  /** The requests that fail in any of these views. */
  synchronized FailingRequests failing(Set<NodeConditions> views) {
    if (forecasts.size() >= MAX_FORECASTS && !forecasts.containsKey(views)) forecasts.clear();
    return forecasts.computeIfAbsent(views, each -> quorums.failing(ring, each));
  }

  /** The requests that fail without one node, if all others are healthy and all replicas filled. */
  synchronized FailingRequests failingWithout(NodeId node) {
    return unavoidable.computeIfAbsent(node, this::forecastWithout);
  }

  private FailingRequests forecastWithout(NodeId node) {
    Set<NodeId> others = new HashSet<>(ring.participants());
    others.remove(node);
    return quorums.whileFilling(List.of()).failing(ring, Set.of(NodeConditions.healthy(others)));
  }

  /** The ring in an overview. */
  RingOverview overview(ReplicaAvailability availability, List<MemberState> members) {
    RingVersion version = ring.version();
    return new RingOverview(
        version.epoch(),
        version.partitions(),
        version.replicas(),
        owners,
        ring.isSettled(),
        availability.lowest(),
        availability.incomplete(),
        availability.withoutQuorum(),
        votes.map(all -> all.missing(members)),
        violations);
  }
}
