package io.gramme.cluster.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PeerTurnTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");

  private final PeerTurn turn = new PeerTurn(CAT);

  @Test
  void selectsAllPeersInTurn() {
    Set<NodeId> all = Set.of(CAT, ANN, BOB);
    assertThat(turn.next(all)).contains(ANN);
    assertThat(turn.next(all)).contains(BOB);
    assertThat(turn.next(all)).contains(CAT);
    assertThat(turn.next(all)).contains(ANN);
  }

  @Test
  void beginsAfterOwnNode() {
    assertThat(new PeerTurn(ANN).next(Set.of())).isEmpty();
    assertThat(new PeerTurn(ANN).next(Set.of(BOB, CAT))).contains(BOB);
    assertThat(new PeerTurn(BOB).next(Set.of(ANN, CAT))).contains(CAT);
  }

  @Test
  void continuesAfterLastPeerWhenOthersDisappear() {
    turn.next(Set.of(ANN, BOB, CAT));
    assertThat(turn.next(Set.of(CAT))).contains(CAT);
    assertThat(turn.next(Set.of())).isEmpty();
    assertThat(turn.next(Set.of(BOB, CAT))).contains(BOB);
  }
}
