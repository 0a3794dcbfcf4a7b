package io.gramme.node;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class VotingGateTest {

  private final AtomicLong nanos = new AtomicLong();
  private final NodeView view = TestViews.create();
  private final VotingGate gate = new VotingGate(view, nanos::get);

  VotingGateTest() {
    view.publishRing(founded(ANN, BOB, CAT).ring().orElseThrow());
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    view.publishPeers(new Peers(Map.of(CAT, new Peers.Peer(CAT, "there", true))));
    view.publishSettled();
  }

  /** Bob may have missed the votes that a snapshot lacks. */
  @Test
  void waitsForEachReachablePeer() {
    gate.onStartChecked(BOB);
    assertThat(gate.getAsBoolean()).isFalse();
    gate.onStartChecked(CAT);
    assertThat(gate.getAsBoolean()).isTrue();
  }

  /** A higher sync mark would replace the one by which a peer recognizes a snapshot. */
  @Test
  void distinguishesVotesWithoutPeersFromCheckedStart() {
    view.publishRing(founded(ANN).ring().orElseThrow());
    assertThat(gate.getAsBoolean()).isTrue();
    assertThat(gate.isChecked()).isFalse();
  }

  @Test
  void waitsForNoPeerThatIsDown() {
    gate.onStartChecked(CAT);
    assertThat(gate.getAsBoolean()).isTrue();
  }

  @Test
  void limitsOnlyTheWaitForFurtherPeers() {
    nanos.addAndGet(VotingGate.TIMEOUT.toNanos());
    assertThat(gate.getAsBoolean()).isFalse();
    gate.onStartChecked(BOB);
    nanos.addAndGet(VotingGate.TIMEOUT.toNanos());
    assertThat(gate.getAsBoolean()).isTrue();
  }
}
