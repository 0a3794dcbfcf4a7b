package io.gramme.request.coordination.running;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Tally;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.RenewalPlan;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.WritePlan;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sends a renewed version to the primaries, and counts their responses. It uses no fallback,
 * because a hint could outlive a reaped delete. Repair brings the version to a primary that has
 * missed it.
 */
public final class RenewalCoordinator implements Coordinator {

  private final RequestHost host;
  private final RequestScope scope;
  private final RenewalPlan plan;
  private final WritePlan write;
  private final Consumer<Optional<Refusal>> callback;
  private Tally tally;
  private boolean isFinished;

  /**
   * The request for the node's coordinators.
   *
   * @param callback receives once why too few primaries have stored the version; empty on success
   */
  public static Coordinators.Run request(
      RenewalPlan plan, Duration timeout, Trace trace, Consumer<Optional<Refusal>> callback) {
    return new Coordinators.Run(
        timeout,
        plan.write().payloadBytes(),
        trace,
        (host, scope) -> new RenewalCoordinator(host, scope, plan, callback),
        why -> callback.accept(Optional.of(why)));
  }

  private RenewalCoordinator(
      RequestHost host,
      RequestScope scope,
      RenewalPlan plan,
      Consumer<Optional<Refusal>> callback) {
    this.host = host;
    this.scope = scope;
    this.plan = plan;
    this.write = plan.write();
    this.callback = callback;
    tally = write.newTally();
  }

  /** The client has its value already, so it waits for a silent primary only for a short time. */
  @Override
  public void begin() {
    Duration time = Collections.min(List.of(scope.replicaTimeout(), scope.timeout()));
    host.startTimer(TIMER, new RequestEvent.TimeoutPassed(), time);
    long number = scope.numberOf(0);
    var merge =
        new VnodeProtocol.Merge(
            number,
            write.partition(),
            write.replicas().stamp(),
            write.key(),
            Siblings.of(plan.renewed()),
            write.policy(),
            VnodeProtocol.MergeCause.WRITE,
            write.durabilityOfCoordinator(),
            Math.min(scope.deadlineMillis(), plan.untilMillis()),
            scope.replies());
    Tally asked = tally;
    for (NodeId primary : write.primaries()) {
      if (scope.reach().reachable().contains(primary)
          && scope.hasRoomFor(primary, number, write.payloadBytes())) {
        scope.trace().note("asked", primary, "to store the renewal");
        scope.send(primary, merge);
      } else {
        asked = asked.fail(write.primaries().indexOf(primary));
      }
    }
    count(asked);
  }

  @Override
  public void onReplied(VnodeProtocol.Reply reply) {
    int slot = write.primaries().indexOf(reply.from());
    if (slot < 0) return;
    boolean isDurable = write.durabilityOfCoordinator() != Durability.BUFFERED;
    count(reply instanceof VnodeProtocol.Stored ? tally.agree(slot, isDurable) : tally.fail(slot));
  }

  /** A renewal is never forwarded. */
  @Override
  public void onForwardAnswered(CoordinationProtocol.WriteAnswered answer) {}

  @Override
  public void onNodeSuspected(NodeId node) {
    onNodeLost(node);
  }

  @Override
  public void onNodeLost(NodeId node) {
    int slot = write.primaries().indexOf(node);
    if (slot >= 0) count(tally.fail(slot));
  }

  @Override
  public void onTimeoutPassed() {
    finish(Optional.of(Refusal.of(tally.shortfall())));
  }

  @Override
  public void onDeadlinePassed() {
    onTimeoutPassed();
  }

  @Override
  public boolean isFinished() {
    return isFinished;
  }

  private void count(Tally next) {
    tally = next;
    if (tally.status() != Tally.Status.PENDING)
      finish(tally.outOfReach().map(shortfall -> Refusal.of(Optional.of(shortfall))));
  }

  private void finish(Optional<Refusal> failure) {
    isFinished = true;
    scope.end();
    callback.accept(failure);
  }
}
