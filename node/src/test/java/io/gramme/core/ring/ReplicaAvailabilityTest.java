package io.gramme.core.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReplicaAvailabilityTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final NodeId DAN = new NodeId("dan");
  private static final Ring RING =
      Ring.of(
          new RingVersion(
              1,
              RingId.NONE,
              ANN,
              0,
              3,
              Memberships.of("ann", "bob", "cat", "dan"),
              List.of(ANN, BOB, CAT, DAN)));

  private static ReplicaAvailability of(int replicas, NodeId... available) {
    return ReplicaAvailability.of(RING, replicas, Set.of(available)::contains);
  }

  @Test
  void allReplicasAreAvailable() {
    assertThat(of(3, ANN, BOB, CAT, DAN)).isEqualTo(new ReplicaAvailability(3, 0, 0));
  }

  @Test
  void eachNodeStoresThreeOfFourPartitions() {
    assertThat(of(3, ANN, BOB, CAT)).isEqualTo(new ReplicaAvailability(2, 3, 0));
  }

  @Test
  void partitionsOfTwoLostNodesHaveNoQuorum() {
    assertThat(of(3, ANN, BOB)).isEqualTo(new ReplicaAvailability(1, 4, 2));
  }

  @Test
  void singleReplicaIsItsOwnQuorum() {
    assertThat(of(1, ANN, BOB, CAT)).isEqualTo(new ReplicaAvailability(0, 1, 1));
  }
}
