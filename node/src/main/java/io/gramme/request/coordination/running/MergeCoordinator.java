package io.gramme.request.coordination.running;

import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.MergePlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.WritePlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sends the versions of a {@link MergePlan} to the primaries, and counts their responses. It uses
 * no fallback, because a hint could outlive a reaped delete. Repair brings them to a primary that
 * has missed them.
 */
public final class MergeCoordinator implements Coordinator {

  private final RequestHost host;
  private final RequestScope scope;
  private final MergePlan plan;
  private final WritePlan write;
  private final Consumer<Optional<Refusal>> callback;
  private Tally tally;
  private boolean isFinished;

  /**
   * The request that stores the versions.
   *
   * @param callback receives once why too few primaries have stored them; empty on success
   */
  public static Coordinators.Run confirmation(
      MergePlan plan, Duration timeout, Trace trace, Consumer<Optional<Refusal>> callback) {
    return new Coordinators.Run(
        timeout,
        plan.versions().memoryBytes(),
        trace,
        (host, scope) -> new MergeCoordinator(host, scope, plan, callback),
        why -> callback.accept(Optional.of(why)));
  }

  private MergeCoordinator(
      RequestHost host, RequestScope scope, MergePlan plan, Consumer<Optional<Refusal>> callback) {
    this.host = host;
    this.scope = scope;
    this.plan = plan;
    this.write = plan.write();
    this.callback = callback;
    // An ordinary write waits for its coordinating replica, whatever its counts.
    List<Tally.Need> needs = new ArrayList<>(write.needs());
    needs.add(new Tally.Need(Requirement.W, 1));
    tally = Tally.of(needs, write.primaries().size(), write.replicas().groups());
  }

  @Override
  public void begin() {
    host.startTimer(TIMER, new RequestEvent.TimeoutPassed(), scope.timeout());
    long number = scope.numberOf(0);
    var merge =
        new VnodeProtocol.Merge(
            number,
            write.partition(),
            write.replicas().stamp(),
            write.key(),
            plan.versions(),
            write.policy(),
            VnodeProtocol.MergeCause.WRITE,
            write.durabilityOfCoordinator(),
            Math.min(scope.deadlineMillis(), plan.untilMillis()),
            scope.replies());
    Tally asked = tally;
    for (NodeId primary : write.primaries()) {
      if (scope.reach().reachable().contains(primary)
          && scope.hasRoomFor(primary, number, plan.versions().memoryBytes())) {
        scope.trace().note("asked", primary, "to store the versions");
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

  /** A merge is never forwarded. */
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

  /** Without a quorum, it still waits for the primaries that it has asked. */
  private void count(Tally next) {
    tally = next;
    if (tally.status() == Tally.Status.REACHED || !tally.isOpen())
      finish(tally.outOfReach().map(shortfall -> Refusal.of(Optional.of(shortfall))));
  }

  private void finish(Optional<Refusal> failure) {
    isFinished = true;
    scope.end();
    callback.accept(failure);
  }
}
