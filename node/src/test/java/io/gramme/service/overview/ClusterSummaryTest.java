package io.gramme.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.ringstate.StagedChanges;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingVersion;
import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.ClusterOverview.RunningBackup;
import io.gramme.documents.overview.ClusterOverview.RunningImport;
import io.gramme.documents.overview.Installation;
import io.gramme.documents.overview.MemberOverview;
import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Reports;
import io.gramme.documents.overview.RequestHistory;
import io.gramme.service.overview.findings.CommandLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The overview that the reports of ann, bob and cat result in. */
class ClusterSummaryTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final Ring RING =
      Ring.of(
          RingVersion.first(
              List.of(Member.of(ANN), Member.of(new NodeId("bob")), Member.of(new NodeId("cat"))),
              16,
              3));
  private static final MemberReport READY = Reports.of(Map.of("ready", true));

  private static MemberReply reply(String id, boolean isReachable, Optional<MemberReport> report) {
    return new MemberReply(
        Overviews.status(id, "", isReachable),
        report,
        isReachable ? 0 : 1_000,
        Installation.DEFAULT);
  }

  private static MemberReply up(String id, Map<String, Object> fields) {
    Map<String, Object> all = new HashMap<>(fields);
    all.put("ready", true);
    return reply(id, true, Optional.of(Reports.of(all)));
  }

  private static ClusterOverview document(MemberReply... members) {
    return document(
        Optional.of(new RingSummary(RING, BucketCatalog.EMPTY, List.of(), false)), members);
  }

  private static ClusterOverview document(Optional<RingSummary> ring, MemberReply... members) {
    return new ClusterSummary(
            ANN,
            60_000,
            ring,
            List.of(members),
            StagedChanges.none(RingId.NONE),
            CommandLine.DEFAULT)
        .overview(() -> 0);
  }

  private static MemberOverview member(ClusterOverview document, int index) {
    return document.members().get(index);
  }

  @Test
  void unreachableMemberHasStartAndNoFigures() {
    ClusterOverview document =
        document(up("ann", Map.of()), up("bob", Map.of()), reply("cat", false, Optional.empty()));
    MemberOverview cat = member(document, 2);
    assertThat(cat.state()).isEqualTo("unreachable");
    assertThat(cat.hasAnswered()).isFalse();
    assertThat(cat.sinceMillis()).isEqualTo(1_000);
    assertThat(document.ring().orElseThrow().replicasUp()).isEqualTo(2);
    assertThat(document.ring().orElseThrow().partitionsUnderReplicated()).isEqualTo(16);
    assertThat(document.ring().orElseThrow().partitionsWithoutQuorum()).isZero();
    assertThat(document.headline())
        .isEqualTo("2 of 3 members are up. All keys can be read and written.");
  }

  @Test
  void namesPortForOperatorsAndCommandsOfNode() {
    ClusterOverview document = document(up("ann", Map.of("operator_port", 8099)));
    assertThat(document.commandLine()).isEqualTo("scripts/gramme");
    assertThat(member(document, 0).operatorPort()).isEqualTo(8_099);
    assertThat(member(document, 0).startCommand()).isEqualTo("scripts/gramme start");
  }

  @Test
  void memberIsUpBeforeItsFirstReport() {
    MemberOverview released =
        member(document(reply("ann", true, Optional.of(MemberReport.NONE))), 0);
    assertThat(released.state()).isEqualTo("up");
    assertThat(released.hasAnswered()).isFalse();
  }

  @Test
  void reachableMemberWithoutReportDoesNotRespond() {
    MemberOverview silent = member(document(reply("ann", true, Optional.empty())), 0);
    assertThat(silent.state()).isEqualTo("not responding");
  }

  @Test
  void memberShowsHintsThatOthersStoreForIt() {
    Map<String, Object> hints =
        Map.of("hints", Map.of("targets", Map.of("cat", Map.of("hints", 3, "bytes", 100))));
    MemberOverview cat =
        member(
            document(up("ann", hints), up("bob", hints), reply("cat", false, Optional.empty())), 2);
    assertThat(cat.hintsWaiting()).isEqualTo(6);
    assertThat(cat.hintsWaitingBytes()).isEqualTo(200);
  }

  @Test
  void showsRunningBackups() {
    Map<String, Object> backup = Map.of("state", "running", "bytes", 40, "bytes_total", 100);
    ClusterOverview document =
        document(up("ann", Map.of("backup", backup)), up("bob", Map.of("backup", Map.of())));
    assertThat(document.backups())
        .containsExactly(new RunningBackup("ann", 40, 100, Optional.empty()));
  }

  @Test
  void showsRunningImports() {
    Map<String, Object> part = Map.of("partitions", 3, "partitions_total", 64, "eta_seconds", 9);
    ClusterOverview document = document(up("ann", Map.of("import", part)), up("bob", Map.of()));
    assertThat(document.imports())
        .containsExactly(new RunningImport("ann", 3, 64, Optional.of(9L)));
  }

  @Test
  void historyEndsNowForAllMembers() {
    ClusterOverview document =
        document(
            up("ann", history(List.of(1.0, 2.0, 3.0), List.of(10, 30, 10))),
            up("bob", history(List.of(0.5), List.of(20))));
    RequestHistory history = document.history();
    assertThat(history.readsPerSecond()).containsExactly(1.0, 2.0, 3.5);
    assertThat(history.readP99Micros()).containsExactly(10L, 30L, 20L);
  }

  private static Map<String, Object> history(List<Double> reads, List<Integer> latencies) {
    return Map.of("history", Map.of("reads_per_second", reads, "read_p99_micros", latencies));
  }

  @Test
  void nodeWithoutRingIsTheOnlyMember() {
    ClusterOverview document = document(Optional.empty(), reply("ann", false, Optional.of(READY)));
    assertThat(document.ring()).isEmpty();
    assertThat(document.problems()).extracting(Problem::kind).containsExactly("no_ring");
    assertThat(member(document, 0).state()).isEqualTo("not ready");
  }
}
