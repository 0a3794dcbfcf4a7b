package io.gramme.service.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.Reach;
import io.gramme.service.bulk.BulkRound.Ask;
import io.gramme.service.bulk.BulkRound.Quorum;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BulkRoundTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final Quorum MAJORITY = new Quorum(List.of(ANN, BOB, CAT), 2);
  private static final Reach ALL = Reach.of(Set.of(ANN, BOB, CAT));

  private final BulkRound round = new BulkRound(List.of(MAJORITY), ALL);

  @Test
  void asksOnlyAQuorumAndLateMembersLast() {
    assertThat(new BulkRound(List.of(MAJORITY), ALL.withLate(Set.of(ANN))).begin())
        .containsExactly(new Ask(0, BOB), new Ask(0, CAT));
  }

  @Test
  void countsNoRepeatedResponseAndNoneOfAnUnaskedNode() {
    round.begin();
    for (NodeId from : List.of(ANN, ANN, CAT)) round.onReply(0, notFound(from, true));
    assertThat(round.isFinished()).isFalse();
    round.onDeadline();
    assertThat(round.responses()).containsExactly(List.of());
  }

  @Test
  void asksTheNextPrimaryAfterAnUnverifiedNotFound() {
    round.begin();
    assertThat(round.onReply(0, notFound(ANN, false))).containsExactly(new Ask(0, CAT));
    round.onReply(0, notFound(BOB, true));
    round.onReply(0, notFound(CAT, true));
    assertThat(round.responses().get(0)).map(Reply::from).containsExactly(BOB, CAT);
  }

  @Test
  void endsWithTheFirstQuorumAfterItIsOverdue() {
    round.begin();
    assertThat(round.onOverdue()).containsExactly(new Ask(0, CAT));
    for (NodeId from : List.of(CAT, ANN, BOB)) round.onReply(0, notFound(from, true));
    assertThat(round.isFinished()).isTrue();
    assertThat(round.responses().get(0)).map(Reply::from).containsExactly(CAT, ANN);
  }

  @Test
  void endsAPartWithoutAQuorumAndContinuesTheOthers() {
    BulkRound two = new BulkRound(List.of(MAJORITY, new Quorum(List.of(ANN), 1)), ALL);
    two.begin();
    two.onLost(CAT);
    assertThat(two.onReply(0, new Refused(0, BOB, Reason.RING_CHANGED))).isEmpty();
    assertThat(two.onLost(BOB)).isEmpty();
    assertThat(two.isFinished()).isFalse();
    two.onReply(1, notFound(ANN, true));
    assertThat(two.isFinished()).isTrue();
    assertThat(two.responses()).map(List::size).containsExactly(0, 1);
  }

  private static Reply notFound(NodeId from, boolean isVerified) {
    return new KeyRead(0, from, Siblings.NONE, ReplicationPolicy.NONE, isVerified);
  }
}
