package io.gramme.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.documents.Documents;
import io.gramme.documents.MemberStatus;
import io.gramme.documents.overview.Installation;
import io.gramme.documents.overview.MemberReport;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check of ann, in a ring of three. JSON has single quotes here. */
class SettledCheckTest {

  private static final Optional<Set<Integer>> NONE = Optional.of(Set.of());
  private static final Ring RING =
      Ring.of(
          RingVersion.first(
              Stream.of("ann", "bob", "cat").map(NodeId::new).map(Member::of).toList(), 8, 3));

  private MemberReply ann = reply("ann", true, "'ready':true");
  private MemberReply bob = reply("bob", true, "'ready':true");

  private int clusterSize = 3;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'unreachable':['ann'] | 1
          'unreachable':['cat'] | 0
          'hints':{'targets':{'ann':{'hints':1}}} | 1
          'hints':{'targets':{'cat':{'hints':1}}} | 0
          'hints':{'pending_ranges':2,'repair_targets':['ann']} | 1
          'hints':{'pending_ranges':2,'repair_targets':['cat']} | 0
          'hints':{'counting':true} | 1
          """)
  void waitsOnlyForWhatConcernsThisNode(String report, int reasons) {
    bob = reply("bob", true, report);
    assertThat(reasons(NONE, NONE)).hasSize(reasons);
  }

  @Test
  void waitsForItsOwnReplicas() {
    assertThat(reasons(Optional.of(Set.of(1, 2)), Optional.empty()))
        .containsExactly(
            "this node has not verified 2 of its partitions",
            "this node does not vote in 8 of its partitions");
    ann = reply("ann", true, "'ready':true,'figures':{'index_build':{'partitions':8}}");
    assertThat(reasons(NONE, NONE)).containsExactly("this node builds its indexes");
  }

  @Test
  void waitsForMemberOnlyIfItResponds() {
    bob = new MemberReply(bob.known(), Optional.empty(), 0, Installation.DEFAULT);
    assertThat(reasons(NONE, NONE)).containsExactly("bob has not reported its state");
    bob =
        new MemberReply(
            reply("bob", false, "").known(),
            Optional.of(MemberReport.NONE),
            0,
            Installation.DEFAULT);
    assertThat(reasons(Optional.of(Set.of(1)), Optional.of(Set.of(1)))).isEmpty();
    bob = reply("bob", false, "'ready':true");
    assertThat(reasons(NONE, NONE))
        .containsExactly("bob responds, but is not connected to this node");
  }

  @Test
  void waitsUntilRespondingMembersAreInItsCluster() {
    clusterSize = 2;
    assertThat(reasons(NONE, NONE)).singleElement().asString().contains("Pekko cluster");

    bob =
        new MemberReply(reply("bob", false, "").known(), Optional.empty(), 0, Installation.DEFAULT);
    assertThat(reasons(NONE, NONE)).isEmpty();
  }

  private List<String> reasons(
      Optional<Set<Integer>> unverified, Optional<Set<Integer>> withoutVote) {
    List<MemberReply> members = List.of(ann, bob, reply("cat", true, "'ready':true"));
    return new SettledCheck(new NodeId("ann"), RING, 3, members, clusterSize)
        .reasons(unverified, withoutVote);
  }

  private static MemberReply reply(String id, boolean isReachable, String fields) {
    byte[] json = ("{" + fields.replace('\'', '"') + "}").getBytes(StandardCharsets.UTF_8);
    return new MemberReply(
        new MemberStatus(id, 100, "", 0, id.equals("ann"), isReachable, "", "0.3.0", "", ""),
        Documents.parse(json).map(it -> Documents.read(it, MemberReport.class)),
        0,
        Installation.DEFAULT);
  }
}
