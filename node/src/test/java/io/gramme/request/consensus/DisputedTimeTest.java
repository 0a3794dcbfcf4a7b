package io.gramme.request.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.gramme.core.causality.DisputedTime;
import io.gramme.core.causality.NodeTime;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.NodeStats;
import io.gramme.request.consensus.ConsensusProtocol.Address;
import io.gramme.request.consensus.ConsensusProtocol.Decided;
import io.gramme.request.consensus.ConsensusProtocol.Forward;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DisputedTimeTest {

  private static final NodeId ANN = new NodeId("ann");

  @Test
  void runsNoRoundForClientOrPeer() {
    List<Decision> decisions = new ArrayList<>();
    var host =
        new TestConsensusHost(
            List.of(ANN),
            run -> fail("a round runs"),
            message -> decisions.add(((Decided) message).decision()),
            new DisputedTime(1));
    var requests = new ConsensusRequests(ANN, ConsensusLimits.DEFAULT, host, new NodeStats(0));
    var read = new ConsensusPlan(Key.of("locks", "job"), 7, 3, new KeyOperation.Read());
    requests.submit(read, Duration.ofSeconds(1), Trace.NONE, decisions::add);
    requests.onMessage(new Forward(new Address(new NodeId("bob"), 7), read, 1_000));
    assertThat(decisions)
        .hasSize(2)
        .containsOnly(new Decision.Refused(new Refusal.NotReady(NodeTime.DISPUTED)));
  }
}
