package io.gramme.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.buckets.BucketCatalog;
import io.gramme.model.Member;
import io.gramme.model.NodeId;
import io.gramme.overview.CommandLine;
import io.gramme.overview.Installation;
import io.gramme.overview.Report;
import io.gramme.ring.Ring;
import io.gramme.ring.RingId;
import io.gramme.ring.RingVersion;
import io.gramme.ringstate.StagedChanges;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** The document that the reports of ann, bob and cat result in. */
class OverviewDocumentTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final Ring RING =
      Ring.of(
          RingVersion.first(
              List.of(Member.of(ANN), Member.of(new NodeId("bob")), Member.of(new NodeId("cat"))),
              16,
              3));
  private static final Report READY = new Report(Map.of("ready", true));

  private static MemberReply reply(String id, boolean isReachable, Optional<Report> report) {
    Map<String, Object> known =
        Map.of("id", id, "http", id + ":8098", "capacity", 100, "reachable", isReachable);
    return new MemberReply(
        new Report(known), report, isReachable ? 0 : 1_000, Installation.DEFAULT);
  }

  private static MemberReply up(String id, Map<String, Object> fields) {
    Map<String, Object> all = new HashMap<>(fields);
    all.put("ready", true);
    return reply(id, true, Optional.of(new Report(all)));
  }

  private Report document(MemberReply... members) {
    SortedMap<String, Object> tree =
        new OverviewDocument(
                ANN,
                60_000,
                Optional.of(new RingSummary(RING, BucketCatalog.EMPTY, List.of())),
                List.of(members),
                StagedChanges.none(RingId.NONE),
                CommandLine.DEFAULT)
            .tree();
    return new Report(tree);
  }

  private static Report member(Report document, int index) {
    return document.parts("members").get(index);
  }

  @Test
  void unreachableMemberHasStartAndNoFigures() {
    Report document =
        document(up("ann", Map.of()), up("bob", Map.of()), reply("cat", false, Optional.empty()));
    Report cat = member(document, 2);
    assertThat(cat.text("state")).isEqualTo("unreachable");
    assertThat(cat.has("answered")).isFalse();
    assertThat(cat.number("since_millis")).isEqualTo(1_000);
    assertThat(document.part("ring").number("replicas_up")).isEqualTo(2);
    assertThat(document.part("ring").number("partitions_under_replicated")).isEqualTo(16);
    assertThat(document.part("ring").number("partitions_without_quorum")).isZero();
    assertThat(document.text("headline"))
        .isEqualTo("2 of 3 members are up. All keys can be read and written.");
  }

  @Test
  void namesPortForOperatorsAndCommandsOfNode() {
    Report document = document(up("ann", Map.of("operator_port", 8099)));
    assertThat(document.text("command_line")).isEqualTo("scripts/gramme");
    assertThat(member(document, 0).number("operator_port")).isEqualTo(8_099);
    assertThat(member(document, 0).text("start_command")).isEqualTo("scripts/gramme start");
  }

  @Test
  void memberOfEarlierVersionIsUpWithoutFigures() {
    Report released = member(document(reply("ann", true, Optional.of(new Report(Map.of())))), 0);
    assertThat(released.text("state")).isEqualTo("up");
    assertThat(released.has("answered")).isFalse();
  }

  @Test
  void reachableMemberWithoutReportDoesNotRespond() {
    Report silent = member(document(reply("ann", true, Optional.empty())), 0);
    assertThat(silent.text("state")).isEqualTo("not responding");
  }

  @Test
  void memberShowsHintsThatOthersStoreForIt() {
    Map<String, Object> hints =
        Map.of("hints", Map.of("targets", Map.of("cat", Map.of("hints", 3, "bytes", 100))));
    Report cat =
        member(
            document(up("ann", hints), up("bob", hints), reply("cat", false, Optional.empty())), 2);
    assertThat(cat.number("hints_waiting")).isEqualTo(6);
    assertThat(cat.number("hints_waiting_bytes")).isEqualTo(200);
  }

  @Test
  void showsRunningBackups() {
    Map<String, Object> backup = Map.of("state", "running", "bytes", 40, "bytes_total", 100);
    Report document =
        document(up("ann", Map.of("backup", backup)), up("bob", Map.of("backup", Map.of())));
    assertThat(document.parts("backups")).hasSize(1);
    assertThat(document.parts("backups").get(0).fields())
        .containsEntry("member", "ann")
        .containsEntry("bytes_total", 100L)
        .containsEntry("eta_seconds", null);
  }

  @Test
  void showsRunningImports() {
    Map<String, Object> part = Map.of("partitions", 3, "partitions_total", 64, "eta_seconds", 9);
    Report document = document(up("ann", Map.of("import", part)), up("bob", Map.of()));
    assertThat(document.parts("imports")).hasSize(1);
    assertThat(document.parts("imports").get(0).fields())
        .containsEntry("member", "ann")
        .containsEntry("partitions", 3L)
        .containsEntry("eta_seconds", 9);
  }

  @Test
  void historyEndsNowForAllMembers() {
    Report document =
        document(
            up("ann", history(List.of(1.0, 2.0, 3.0), List.of(10, 30, 10))),
            up("bob", history(List.of(0.5), List.of(20))));
    Report history = document.part("history");
    assertThat(history.decimals("reads_per_second")).containsExactly(1.0, 2.0, 3.5);
    assertThat(history.decimals("read_p99_micros")).containsExactly(10.0, 30.0, 20.0);
  }

  private static Map<String, Object> history(List<Double> reads, List<Integer> latencies) {
    return Map.of("history", Map.of("reads_per_second", reads, "read_p99_micros", latencies));
  }

  @Test
  void nodeWithoutRingIsTheOnlyMember() {
    SortedMap<String, Object> tree =
        new OverviewDocument(
                ANN,
                60_000,
                Optional.empty(),
                List.of(reply("ann", false, Optional.of(READY))),
                StagedChanges.none(RingId.NONE),
                CommandLine.DEFAULT)
            .tree();
    assertThat(tree).containsEntry("ring", null);
    assertThat(new Report(tree).parts("problems"))
        .extracting(problem -> problem.text("kind"))
        .containsExactly("no_ring");
    assertThat(member(new Report(tree), 0).text("state")).isEqualTo("not ready");
  }
}
