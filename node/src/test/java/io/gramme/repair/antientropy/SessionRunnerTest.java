package io.gramme.repair.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.repair.QueueHost;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class SessionRunnerTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");

  private final MemoryReplica here = new MemoryReplica(ANN, 1, 100);
  private final MemoryReplica there = new MemoryReplica(BOB, 2, 100);
  private final Semaphore turns = new Semaphore(0);
  private final QueueHost host = new QueueHost(ANN, this::receive);
  private final SessionRunner runner =
      new SessionRunner(
          host,
          new SessionRunner.Request(
              7,
              new ReplicaPair(0, BOB),
              SessionRound.Bounds.of(2, 8, 1_000),
              host.replyTo(Reply.class, this::onReply),
              Duration.ofSeconds(2),
              turns,
              () -> Ring.OUTSIDE,
              this::onEnded));
  private SessionOutcome outcome = SessionOutcome.NONE;

  @Test
  void fetchesLargeRecordOnlyInItsTurnAndDoesNotTimeOutBefore() {
    there.write(
        Key.of("carts", "ann"),
        Value.text("v".repeat(2_000)),
        new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS));
    runner.begin();
    for (int i = 0; i < 20; i++) {
      host.respond();
      host.fireTimers();
    }
    assertThat(here.contents()).isEmpty();

    turns.release();
    host.fireTimers();
    host.respond();

    assertThat(outcome.isComplete()).isTrue();
    assertThat(here.contents()).isEqualTo(there.contents());
    assertThat(turns.availablePermits()).isEqualTo(1);
  }

  private void receive(NodeId to, VnodeProtocol.Command command) {
    command.replyTo().tell((to.equals(ANN) ? here : there).answer(command));
  }

  private void onReply(Reply reply) {
    runner.onReply(reply);
  }

  private void onEnded(SessionOutcome ended) {
    outcome = ended;
  }
}
