package io.gramme.service.overview.findings;

import io.gramme.core.model.RequestFailure;
import io.gramme.core.ring.ReplicaAvailability;
import io.gramme.documents.overview.Installation;
import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.Move;
import io.gramme.documents.overview.Reports;
import io.gramme.service.overview.findings.BucketFacts.WithoutEffect;
import io.gramme.service.overview.findings.ClusterState.Staged;
import io.gramme.service.overview.findings.FailingRequests.Affected;
import io.gramme.service.overview.findings.MemberState.Condition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Clusters of ann, bob and cat, with 64 partitions and three replicas. */
final class Clusters {

  static final long NOW = 1_800_000_000_000L;
  static final RingHealth WHOLE = ring(3, 0, 0);
  static final RingHealth ONE_DOWN = ring(2, 64, 0);
  static final RingHealth TWO_DOWN = ring(1, 64, 64);

  private Clusters() {}

  /** Partitions without a quorum fail the reads and writes of the default buckets. */
  static RingHealth ring(int lowest, int incomplete, int withoutQuorum) {
    Map<RequestFailure, Integer> failures =
        Map.of(RequestFailure.READS, withoutQuorum, RequestFailure.WRITES, withoutQuorum);
    Affected all =
        new Affected(FailingRequests.DEFAULT_BUCKETS, FailingRequests.DEFAULT_BUCKETS, failures);
    return new RingHealth(
        3,
        new ReplicaAvailability(lowest, incomplete, withoutQuorum),
        withoutQuorum == 0 ? FailingRequests.NONE : new FailingRequests(64, List.of(all), true),
        new BucketFacts(
            List.of(), List.of(), List.of(), FailingRequests.NONE, new WithoutEffect(0, List.of())),
        VoteFacts.NONE,
        Set.of(),
        Map.of());
  }

  /** A whole ring in which the default buckets have one kind of failure. */
  static RingHealth failing(RequestFailure failure) {
    String name = FailingRequests.DEFAULT_BUCKETS;
    var all = new FailingRequests(64, List.of(new Affected(name, name, Map.of(failure, 64))), true);
    return new RingHealth(
        3, WHOLE.availability(), all, WHOLE.buckets(), WHOLE.votes(), Set.of(), Map.of());
  }

  /** A ring whose transfers need these members. */
  static RingHealth awaiting(RingHealth ring, String... members) {
    return new RingHealth(
        3,
        ring.availability(),
        ring.failing(),
        ring.buckets(),
        ring.votes(),
        Set.of(members),
        Map.of());
  }

  /** A member whose leave is committed. */
  static MemberState leaving(String id, Condition condition) {
    return new MemberState(
        id,
        id + ".example:8098",
        0,
        condition,
        NOW,
        "",
        0,
        MemberReport.NONE,
        Installation.DEFAULT,
        "");
  }

  static MemberState member(String id, Condition condition) {
    return member(id, condition, 0, Map.of());
  }

  static MemberState member(String id, Map<String, Object> report) {
    return member(id, Condition.UP, 0, report);
  }

  static MemberState member(
      String id, Condition condition, long hintsWaiting, Map<String, Object> report) {
    // An empty report is that of a member that has not responded.
    Map<String, Object> fields = new HashMap<>(report);
    fields.putIfAbsent("ready", true);
    return new MemberState(
        id,
        id + ".example:8098",
        100,
        condition,
        condition == Condition.UP ? 0 : NOW - 5_000,
        "",
        hintsWaiting,
        Reports.of(fields),
        Installation.DEFAULT,
        "");
  }

  static ClusterState cluster(RingHealth ring, MemberState... members) {
    return cluster(ring, List.of(), Staged.NONE, members);
  }

  static ClusterState cluster(
      RingHealth ring, List<Move> moves, Staged staged, MemberState... members) {
    return new ClusterState(
        NOW, List.of(members), Optional.of(ring), moves, staged, CommandLine.DEFAULT);
  }

  static Move move(int partition, String to, String lastError, long failingMillis) {
    return new Move(
        partition,
        List.of("ann"),
        to,
        "fetching",
        0,
        0,
        lastError,
        lastError.isEmpty() ? 0 : NOW - failingMillis);
  }
}
