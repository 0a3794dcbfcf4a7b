package io.gramme.service.overview.findings;

import static io.gramme.service.overview.findings.Clusters.ONE_DOWN;
import static io.gramme.service.overview.findings.Clusters.TWO_DOWN;
import static io.gramme.service.overview.findings.Clusters.WHOLE;
import static io.gramme.service.overview.findings.Clusters.cluster;
import static io.gramme.service.overview.findings.Clusters.member;
import static io.gramme.service.overview.findings.Clusters.move;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.ring.ReplicaAvailability;
import io.gramme.documents.overview.Move;
import io.gramme.service.overview.findings.ClusterState.Staged;
import io.gramme.service.overview.findings.MemberState.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HeadlineTest {

  private static final MemberState ANN = member("ann", Condition.UP);
  private static final MemberState BOB = member("bob", Condition.UP);
  private static final MemberState CAT = member("cat", Condition.UP);
  private static final MemberState CAT_DOWN = member("cat", Condition.UNREACHABLE);

  private static void expect(String headline, ClusterState cluster) {
    assertThat(new Headline(cluster)).hasToString(headline);
  }

  @Test
  void statesThatAllMembersAreUp() {
    expect("All 3 members are up. Every key has 3 replicas.", cluster(WHOLE, ANN, BOB, CAT));
  }

  @Test
  void namesTheReplicasOfOnlyMember() {
    RingHealth alone =
        new RingHealth(
            1,
            new ReplicaAvailability(1, 0, 0),
            FailingRequests.NONE,
            WHOLE.buckets(),
            VoteFacts.NONE,
            Set.of(),
            Map.of());
    expect("The only member is up. Every key has 1 replica.", cluster(alone, ANN));
  }

  @Test
  void statesThatKeysAreAvailableWithoutOneMember() {
    expect(
        "2 of 3 members are up. All keys can be read and written.",
        cluster(ONE_DOWN, ANN, BOB, CAT_DOWN));
  }

  @Test
  void statesThatRequestsFailWithoutQuorum() {
    expect(
        "1 of 3 members is up. All requests fail.",
        cluster(TWO_DOWN, ANN, member("bob", Condition.NOT_READY), CAT_DOWN));
    expect(
        "1 of 3 members is up. Requests for some keys fail.",
        cluster(Clusters.ring(1, 64, 63), ANN, member("bob", Condition.NOT_READY), CAT_DOWN));
  }

  @Test
  void countsEachMovingPartitionOnce() {
    List<Move> moves = List.of(move(7, "bob", "", 0), move(7, "cat", "", 0), move(8, "cat", "", 0));
    expect(
        "All 3 members are up. Every key has 3 replicas."
            + " 2 partitions are being transferred to bob and cat.",
        cluster(WHOLE, moves, Staged.NONE, ANN, BOB, CAT));
  }

  @Test
  void statesThatNoRingExists() {
    expect(
        "This node has no ring yet.",
        new ClusterState(
            0, List.of(ANN), Optional.empty(), List.of(), Staged.NONE, CommandLine.DEFAULT));
  }
}
