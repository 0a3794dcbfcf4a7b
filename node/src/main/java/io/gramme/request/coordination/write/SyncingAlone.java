package io.gramme.request.coordination.write;

import io.gramme.core.causality.Siblings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.WriteOutcome;
import java.util.Optional;

/**
 * This node syncs the version, and the other replicas store it meanwhile without a sync, as with
 * {@code dw=1} in a bucket with the durability {@code os}. None of them can replace this node. If
 * its sync fails or is late, the round therefore returns to the choice of a coordinator.
 *
 * @param choice the state in which this node was asked to create the version
 */
record SyncingAlone(Coordinating choice, ReplicationProgress progress)
    implements WriteRound.Replication {

  @Override
  public Step<WriteRound, WriteEffect> with(ReplicationProgress next) {
    return Step.to(new SyncingAlone(choice, next));
  }

  @Override
  public Step<WriteRound, WriteEffect> onVersionCreated(Siblings siblings, Reach reach) {
    return new Replicating(choice.constants(), progress).onVersionCreated(siblings, reach);
  }

  @Override
  public Step<WriteRound, WriteEffect> onVersionRefused(Reason why) {
    return choice.onVersionRefused(why);
  }

  /** Only a success is final, because this node has already sent copies. */
  @Override
  public Step<WriteRound, WriteEffect> onForwardAnswered(NodeId from, WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Written
        ? choice.onForwardAnswered(from, outcome)
        : Step.to(this);
  }

  @Override
  public Optional<NodeId> replaceable(Reach reach) {
    return choice.replaceable(reach);
  }

  @Override
  public Step<WriteRound, WriteEffect> onTimeout() {
    return choice.onTimeout();
  }

  @Override
  public Step<WriteRound, WriteEffect> onDeadline() {
    return choice.onDeadline();
  }
}
