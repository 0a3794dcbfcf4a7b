package io.gramme.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.ringstate.StagedChanges;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.documents.Documents;
import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.RaisedBucket;
import io.gramme.service.overview.findings.CommandLine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reports of members lead to the overviews in {@code golden/overview}. */
class GoldenOverviewTest {

  private static final long NOW = 1_800_000_000_000L;
  private static final NodeId ANN = new NodeId("ann");
  private static final RingVersion FIRST = RingVersion.first(members("ann", "bob", "cat"), 8, 3);
  private static final Optional<Ring> SETTLED = Optional.of(Ring.of(FIRST));
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void healthyMembersHaveAllFigures() {
    expect(
        "healthy",
        SETTLED,
        member("ann", "healthy"),
        member("bob", "healthy"),
        member("cat", "healthy"));
  }

  @Test
  void eachFaultOfMemberIsProblem() {
    MemberReply silent = reply("cat", "0.2.0", true, Optional.empty());
    expect("faults", SETTLED, member("ann", "faults"), member("bob", "starting"), silent);
  }

  @Test
  void workInProgressHasEstimateOrNull() {
    List<Member> four = members("ann", "bob", "cat", "dan");
    Ring moving = Ring.of(FIRST.next(ANN, NOW - 90_000, four, RingProgress.none(FIRST.id())));
    MemberReply late = reply("cat", "0.2.0", true, Optional.of(MemberReport.NONE));
    expect(
        "working",
        Optional.of(moving),
        member("ann", "sending"),
        member("bob", "healthy"),
        late,
        member("dan", "receiving"));
  }

  @Test
  void buildOfIndexesHasProgress() {
    expect(
        "building",
        SETTLED,
        member("ann", "healthy"),
        member("bob", "building"),
        member("cat", "healthy"));
  }

  @Test
  void ringOfStartingNodeIsNull() {
    expect("starting", Optional.empty(), member("ann", "starting"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"healthy", "faults", "starting", "sending", "receiving", "building"})
  void reportKeepsItsFields(String name) {
    MemberReport read = report(name);
    assertThat(Documents.tree(read.withOperatorPort(read.operatorPort())).toPrettyString())
        .isEqualTo(golden("reports/" + name).toPrettyString());
  }

  private static List<Member> members(String... ids) {
    return Stream.of(ids).map(NodeId::new).map(Member::of).toList();
  }

  private static MemberReply member(String id, String report) {
    return reply(id, "0.2.0", true, Optional.of(report(report)));
  }

  private static MemberReport report(String name) {
    return Documents.read(golden("reports/" + name), MemberReport.class);
  }

  private static MemberReply reply(
      String id, String version, boolean isReachable, Optional<MemberReport> report) {
    return new MemberReply(
        Overviews.status(id, version, isReachable),
        report,
        report.isPresent() ? 0 : NOW - 65_000,
        report.orElse(MemberReport.NONE).installation());
  }

  private static void expect(String name, Optional<Ring> ring, MemberReply... replies) {
    List<RaisedBucket> raised =
        RaisedBucket.in(Stream.of(replies).map(MemberReply::reported).toList());
    ClusterOverview overview =
        new ClusterSummary(
                ANN,
                NOW,
                ring.map(it -> new RingSummary(it, BucketCatalog.EMPTY, raised, false)),
                List.of(replies),
                StagedChanges.none(RingId.NONE),
                CommandLine.DEFAULT)
            .overview(() -> 12);
    assertThat(Documents.tree(overview).toPrettyString()).isEqualTo(golden(name).toPrettyString());
    assertThat(Documents.read(golden(name), ClusterOverview.class)).isEqualTo(overview);
  }

  private static JsonNode golden(String name) {
    try (InputStream file =
        GoldenOverviewTest.class.getResourceAsStream("/golden/overview/" + name + ".json")) {
      return JSON.readTree(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
