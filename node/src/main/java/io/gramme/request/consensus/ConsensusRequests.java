package io.gramme.request.consensus;

import io.gramme.core.causality.NodeTime;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.ConsensusOutcome;
import io.gramme.platform.stats.NodeStats;
import io.gramme.request.consensus.ConsensusProtocol.Address;
import io.gramme.request.consensus.ConsensusProtocol.Addressed;
import io.gramme.request.consensus.ConsensusProtocol.Forward;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.request.coordination.running.RequestHost;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The requests for consensus rounds on one node: those of its clients, and those that peers
 * forward. Each gets an actor of the node's coordinators, and counts toward their limits. The class
 * acts only through its ports, so a node and the simulation run the same code. Thread-safe.
 */
public final class ConsensusRequests {

  private static final Refusal DISPUTED = new Refusal.NotReady(NodeTime.DISPUTED);

  private final ConsensusNode node;

  private volatile boolean isStopping;

  public ConsensusRequests(
      NodeId self, ConsensusLimits limits, ConsensusHost host, NodeStats stats) {
    node =
        new ConsensusNode(
            self,
            host.random(),
            limits,
            host,
            stats,
            new KeyQueues(limits),
            new KnownBallots(),
            new ContendedKeys(self),
            new StoredVersions(),
            new ConcurrentHashMap<>());
  }

  /**
   * Runs the request of a client.
   *
   * @param trace receives the events of the request; {@link Trace#NONE} for no explanation
   * @param callback receives the outcome once, perhaps in the thread of an actor: it must not block
   */
  public void submit(
      ConsensusPlan plan, Duration timeout, Trace trace, Consumer<Decision> callback) {
    submit(plan, timeout, Duration.ZERO, trace, callback);
  }

  /** The same for a write that has waited for earlier keys of its batch. */
  public void submit(
      ConsensusPlan plan,
      Duration timeout,
      Duration queued,
      Trace trace,
      Consumer<Decision> callback) {
    Consumer<Decision> counting =
        decision -> {
          node.stats().count(outcome(plan, decision));
          callback.accept(decision);
        };
    if (isTimeDisputed()) {
      counting.accept(new Decision.Refused(DISPUTED));
      return;
    }
    node.host()
        .run(
            new Coordinators.Run(
                limited(timeout),
                plan.operation().bytes(),
                trace,
                (host, request) ->
                    new OriginCoordinator(node, host, request, plan, queued, counting),
                why -> counting.accept(new Decision.Refused(why))));
  }

  /** What the rounds and the renewals of this node have stored. */
  public StoredVersions stored() {
    return node.stored();
  }

  /** Processes a message of a peer. */
  public void onMessage(ConsensusProtocol.Message message) {
    if (message instanceof Forward forward) onForward(forward);
    if (message instanceof Addressed addressed) deliver(addressed);
    if (message instanceof ConsensusProtocol.GiveWay it)
      node.contended()
          .onRival(it.key(), new ContendedKeys.Rival(it.node(), node.host().nanoTime()));
  }

  /** Rejects further forwarded requests, so that their origins ask the next primary. */
  public void stop() {
    isStopping = true;
  }

  private void onForward(Forward forward) {
    ConsensusPlan plan = forward.plan();
    if (isStopping) {
      reject(forward, new Refusal.NotReady(Refusal.STOPPING));
    } else if (isTimeDisputed()) {
      reject(forward, DISPUTED);
    } else if (node.host().replicas(plan.partition(), plan.replicas()).isEmpty()) {
      reject(forward, RoundRunner.NOT_SERVING);
    } else {
      node.host()
          .run(
              new Coordinators.Run(
                  limited(Duration.ofMillis(forward.timeoutMillis())),
                  plan.operation().bytes(),
                  Trace.NONE,
                  (host, request) -> new ForwardedCoordinator(node, host, request, forward),
                  why -> reject(forward, why)));
    }
  }

  /** Any round can end a value, also that of a read. */
  private boolean isTimeDisputed() {
    return node.host().clock().time().isDisputed();
  }

  private void reject(Forward forward, Refusal why) {
    Address origin = forward.from();
    Address unused = new Address(node.self(), node.host().random());
    node.host()
        .send(
            origin.node(),
            new ConsensusProtocol.Decided(unused, origin.id(), new Decision.Refused(why), false));
  }

  /** A primary that continues after a pause must learn at once which requests have ended. */
  private void deliver(Addressed message) {
    RequestHost request = node.mailboxes().get(message.to());
    Address from = message.from();
    node.host().lateness().onResponse(from.node(), message.to());
    if (request != null) {
      request.enqueue(new ConsensusCoordinator.MessageReceived(message));
    } else if (message instanceof ConsensusProtocol.Confirm) {
      Address ended = new Address(node.self(), message.to());
      node.host().send(from.node(), new ConsensusProtocol.Withdrawn(ended, from.id()));
    }
  }

  private Duration limited(Duration timeout) {
    Duration limit = node.limits().request();
    return timeout.compareTo(limit) < 0 ? timeout : limit;
  }

  private static ConsensusOutcome outcome(ConsensusPlan plan, Decision decision) {
    if (decision instanceof Decision.Chosen)
      return plan.isRead() ? ConsensusOutcome.READ : ConsensusOutcome.WRITTEN;
    if (decision instanceof Decision.Changed) return ConsensusOutcome.APPLIED;
    if (!(decision instanceof Decision.Refused refused)) return ConsensusOutcome.NOTHING_TO_DELETE;
    if (refused.why().isFailedCondition()) return ConsensusOutcome.CONDITION_FAILED;
    return refused.why().mayBeApplied() ? ConsensusOutcome.UNKNOWN : ConsensusOutcome.REFUSED;
  }
}
