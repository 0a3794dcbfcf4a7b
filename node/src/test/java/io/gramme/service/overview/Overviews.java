package io.gramme.service.overview;

import io.gramme.buckets.BucketCatalog;
import io.gramme.buckets.BucketCatalog.Scope;
import io.gramme.buckets.RaisedReplicas;
import io.gramme.causality.HybridTime;
import io.gramme.model.Member;
import io.gramme.model.NodeId;
import io.gramme.overview.CommandLine;
import io.gramme.overview.Installation;
import io.gramme.overview.Report;
import io.gramme.ring.Ring;
import io.gramme.ring.RingId;
import io.gramme.ring.RingVersion;
import io.gramme.ringstate.StagedChanges;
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
    List<RaisedBucket> raised = RaisedBucket.of(RaisedReplicas.between(before, catalog));
    return reporting(
        reporter, RaisedBucket.FIELD, raised.stream().map(RaisedBucket::tree).toList());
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

  Overviews withUnverified(String node, List<Integer> partitions) {
    return reporting(
        node, "unverified", Map.of("partitions", partitions.size(), "numbers", partitions));
  }

  /** The document of the first running member. */
  Report document() {
    List<MemberReply> members = new ArrayList<>();
    for (NodeId node : new TreeSet<>(ring.participants())) {
      Optional<Report> report = Optional.ofNullable(reports.get(node)).map(Report::new);
      Map<String, Object> known =
          Map.of(
              "id",
              node.value(),
              "http",
              node + ":1",
              "capacity",
              100,
              "reachable",
              report.isPresent());
      members.add(new MemberReply(new Report(known), report, 0, Installation.DEFAULT));
    }
    return new Report(
        new OverviewDocument(
                new TreeSet<>(reports.keySet()).first(),
                NOW,
                Optional.of(new RingSummary(ring, catalog, RaisedBucket.in(members))),
                members,
                StagedChanges.none(RingId.NONE),
                CommandLine.DEFAULT)
            .tree());
  }

  String headline() {
    return document().text("headline");
  }

  /** The only problem of a kind. */
  Report problem(String kind) {
    List<Report> all =
        document().parts("problems").stream().filter(it -> it.text("kind").equals(kind)).toList();
    if (all.size() != 1) throw new AssertionError(kind + " in " + document().parts("problems"));
    return all.get(0);
  }
}
