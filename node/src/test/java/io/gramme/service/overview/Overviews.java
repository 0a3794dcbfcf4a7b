package io.gramme.service.overview;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.cluster.ringstate.StagedChanges;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingVersion;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.Installation;
import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.RaisedBucket;
import io.gramme.documents.overview.Reports;
import io.gramme.service.overview.findings.CommandLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Creates the overviews of a ring with 16 partitions, whose members tests give faults. */
final class Overviews {

  static final int PARTITIONS = 16;
  static final long NOW = 1_000_000;

  final Ring ring;
  BucketCatalog catalog = BucketCatalog.EMPTY;
  boolean writesFormat6;
  private final Map<NodeId, Map<String, Object>> reports = new HashMap<>();

  Overviews(Ring ring) {
    this.ring = ring;
    for (NodeId node : ring.participants()) reports.put(node, new HashMap<>(Map.of("ready", true)));
  }

  static Overviews of(String... members) {
    List<Member> all = Stream.of(members).map(NodeId::new).map(Member::of).toList();
    return new Overviews(Ring.of(RingVersion.first(all, PARTITIONS, 3)));
  }

  Overviews with(Scope scope, Map<String, Object> properties) {
    catalog =
        catalog.with(scope, catalog.changed(scope, properties, HybridTime.ofMillis(1), "ann"));
    return this;
  }

  /** Changes the replicas of a bucket. One member reports that the new ones may lack keys. */
  Overviews raising(Scope scope, int replicas, String reporter) {
    BucketCatalog before = catalog;
    with(scope, Map.of("n_val", replicas));
    List<RaisedBucket> raised =
        BucketQuorums.raisedBuckets(RaisedReplicas.between(before, catalog));
    return reporting(reporter, "raised_buckets", raised);
  }

  Overviews down(String node) {
    reports.remove(new NodeId(node));
    return this;
  }

  Overviews reporting(String node, String field, Object value) {
    reports.get(new NodeId(node)).put(field, value);
    return this;
  }

  Overviews withFullDisk(String node) {
    return reporting(node, "disk", Map.of("free_bytes", 1, "min_free_bytes", 2));
  }

  Overviews withFailingDisk(String node) {
    return reporting(node, "write_fault", Map.of("kind", "failing", "error", "I/O error"));
  }

  Overviews withUnverified(String node, List<Integer> partitions) {
    return reporting(
        node, "unverified", Map.of("partitions", partitions.size(), "numbers", partitions));
  }

  /** A member without this call reports that it has no consistent type. */
  Overviews withoutVote(String node, List<Integer> partitions) {
    return reporting(node, "missing_votes", Map.of("partitions", partitions));
  }

  /** The document of the first running member. */
  ClusterOverview document() {
    List<MemberReply> members = new ArrayList<>();
    for (NodeId node : new TreeSet<>(ring.participants())) {
      Optional<MemberReport> report = Optional.ofNullable(reports.get(node)).map(Reports::of);
      members.add(
          new MemberReply(
              status(node.value(), "", report.isPresent()), report, 0, Installation.DEFAULT));
    }
    List<RaisedBucket> raised =
        RaisedBucket.in(members.stream().map(MemberReply::reported).toList());
    return new ClusterSummary(
            new TreeSet<>(reports.keySet()).first(),
            NOW,
            Optional.of(new RingSummary(ring, catalog, raised, writesFormat6)),
            members,
            StagedChanges.none(RingId.NONE),
            CommandLine.DEFAULT)
        .overview(() -> 0);
  }

  /** A member of normal capacity, as another member knows it. */
  static MemberStatus status(String id, String version, boolean isReachable) {
    return new MemberStatus(
        id, 100, "east", 3, false, isReachable, id + ".example:8098", version, "", "");
  }

  String headline() {
    return document().headline();
  }

  /** The only problem of a kind. */
  Problem problem(String kind) {
    List<Problem> all =
        document().problems().stream().filter(it -> it.kind().equals(kind)).toList();
    if (all.size() != 1) throw new AssertionError(kind + " in " + document().problems());
    return all.get(0);
  }
}
