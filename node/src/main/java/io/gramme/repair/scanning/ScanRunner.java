package io.gramme.repair.scanning;

import io.gramme.core.ring.Ring;
import io.gramme.platform.admission.Admission;
import io.gramme.repair.Host;
import io.gramme.repair.Worker;
import io.gramme.repair.scanning.ScanPlan.BuildEntries;
import io.gramme.repair.scanning.ScanPlan.CheckRecords;
import io.gramme.repair.scanning.ScanPlan.ExpireValues;
import io.gramme.repair.scanning.ScanPlan.RequestSlice;
import io.gramme.repair.scanning.ScanPlan.Wait;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;

/** Runs one {@link ScanPlan} with its slices, its commands and their timer. Not thread-safe. */
public final class ScanRunner implements Worker {

  private static final Duration TICK = Duration.ofSeconds(1);

  private final Host host;
  private final ScanPlan plan;
  private final Duration timeout;
  private final ActorRef<Reply> replies;
  private boolean isWaiting = true;

  /** Each step has a number, so that a late reply has no effect. */
  private long step;

  /**
   * @param host serves no other runner
   * @param timeout for replies of the vnodes
   */
  public ScanRunner(Host host, ScanPlan plan, Duration timeout) {
    this.host = host;
    this.plan = plan;
    this.timeout = timeout;
    this.replies = host.replyTo(Reply.class, this::onReply);
  }

  @Override
  public void onRing(Ring ring) {
    plan.onPartitions(ring.partitions(), now());
    // Until the first command, the node does not report that its indexes need a build.
    if (isWaiting) apply(plan.next(now()));
  }

  @Override
  public void onTick() {
    plan.onTick(TICK);
    if (isWaiting) apply(plan.next(now()));
  }

  @Override
  public Duration tickInterval() {
    return TICK;
  }

  private void onSlice(Admission.Answer answer) {
    apply(answer instanceof Admission.Granted ? plan.onSlice(now()) : plan.onFailure(now()));
  }

  private void onReply(Reply reply) {
    if (reply.request() != step) return;
    host.cancelTimer(this);
    apply(plan.onReply(reply, now()));
  }

  private void apply(ScanPlan.Next next) {
    step++;
    isWaiting = next instanceof Wait;
    if (next instanceof RequestSlice) {
      host.askForSlice(plan.work(), this::onSlice);
    } else if (!isWaiting) {
      host.send(host.node().id(), command(next, host.deadline(timeout)));
      host.startTimer(this, timeout, () -> apply(plan.onFailure(now())));
    }
  }

  private VnodeProtocol.Command command(ScanPlan.Next next, long deadline) {
    if (next instanceof ExpireValues expire)
      return new MaintenanceProtocol.Expire(
          step, expire.partition(), expire.beforeMillis(), expire.limit(), deadline, replies);
    if (next instanceof BuildEntries build)
      return new MaintenanceProtocol.BuildIndexes(
          step, build.partition(), build.limit(), deadline, replies);
    if (next instanceof ScanPlan.BuildDeclared build)
      return new MaintenanceProtocol.BuildFields(
          step, build.partition(), build.partitions(), build.limit(), deadline, replies);
    CheckRecords check = (CheckRecords) next;
    return new MaintenanceProtocol.ScrubEntries(
        step, check.partition(), check.after(), check.limit(), deadline, replies);
  }

  private long now() {
    return host.node().nowMillis();
  }
}
