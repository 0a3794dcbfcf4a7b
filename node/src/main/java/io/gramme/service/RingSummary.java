package io.gramme.service;

import io.gramme.buckets.BucketCatalog;
import io.gramme.model.Bucket;
import io.gramme.model.Excerpt;
import io.gramme.model.NodeId;
import io.gramme.overview.RingHealth;
import io.gramme.overview.RingHealth.FewerReplicas;
import io.gramme.ring.ReplicaAvailability;
import io.gramme.ring.Ring;
import io.gramme.ring.RingVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The parts of an overview that only depend on the ring, the bucket properties and the serving
 * members. They seldom change, and need most of the time of a document, so successive documents
 * share them. Thread-safe.
 */
final class RingSummary {

  /** The serving members now, before the last change, and each of both without this node. */
  private static final int MAX_HEALTHS = 4;

  private final Ring ring;
  private final BucketCatalog catalog;
  private final Map<NodeId, Double> ideal;
  private final List<String> owners;
  private final List<String> violations;
  private final Set<String> awaited;
  private final Map<Set<String>, RingHealth> healths = new HashMap<>();

  RingSummary(Ring ring, BucketCatalog catalog) {
    this.ring = ring;
    this.catalog = catalog;
    RingVersion version = ring.version();
    ideal = version.claim().ideal();
    owners = version.owners().stream().map(NodeId::value).toList();
    violations = RingReport.avoidable(version.violations());
    awaited =
        ring.awaited(Math.max(version.replicas(), catalog.maxReplicas())).stream()
            .map(NodeId::value)
            .collect(Collectors.toSet());
  }

  /** Whether this is the summary of the same objects. */
  boolean isOf(Ring otherRing, BucketCatalog otherCatalog) {
    return ring == otherRing && catalog == otherCatalog;
  }

  Ring ring() {
    return ring;
  }

  /** The number of partitions that a member should own; 0 if it is leaving. */
  double idealPartitions(String member) {
    return RingReport.rounded(ideal.getOrDefault(new NodeId(member), 0.0));
  }

  /**
   * The availability of the replicas.
   *
   * @param serving the members whose replicas are available
   */
  synchronized RingHealth health(Set<String> serving) {
    if (healths.size() >= MAX_HEALTHS && !healths.containsKey(serving)) healths.clear();
    return healths.computeIfAbsent(Set.copyOf(serving), this::computeHealth);
  }

  private RingHealth computeHealth(Set<String> serving) {
    Map<Integer, ReplicaAvailability> byReplicas = new HashMap<>();
    int replicas = Math.min(ring.version().replicas(), ring.version().members().size());
    List<FewerReplicas> exceptions = new ArrayList<>();
    catalog
        .withFewerReplicas(replicas)
        .forEach(
            (scope, own) ->
                exceptions.add(
                    new FewerReplicas(
                        name(scope),
                        own,
                        byReplicas
                            .computeIfAbsent(own, n -> availability(n, serving))
                            .withoutQuorum())));
    exceptions.sort(Comparator.comparing(FewerReplicas::name));
    return new RingHealth(
        ring.partitions(), replicas, availability(replicas, serving), exceptions, awaited);
  }

  private ReplicaAvailability availability(int replicas, Set<String> serving) {
    return ReplicaAvailability.of(ring, replicas, node -> serving.contains(node.value()));
  }

  private static String name(BucketCatalog.Scope scope) {
    if (scope.isType()) return "bucket type " + scope.type();
    String name = new Excerpt(scope.bucket().text()).toString();
    return "bucket " + (scope.type().equals(Bucket.DEFAULT_TYPE) ? "" : scope.type() + "/") + name;
  }

  /** The JSON tree of the ring. */
  SortedMap<String, Object> tree(RingHealth health) {
    RingVersion version = ring.version();
    ReplicaAvailability availability = health.availability();
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("epoch", version.epoch());
    tree.put("partitions", version.partitions());
    tree.put("replicas", version.replicas());
    tree.put("owners", owners);
    tree.put("settled", ring.isSettled());
    tree.put("replicas_up", availability.lowest());
    tree.put("partitions_under_replicated", availability.incomplete());
    tree.put("partitions_without_quorum", availability.withoutQuorum());
    tree.put("violations", violations);
    return tree;
  }
}
