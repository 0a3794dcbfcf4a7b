package io.gramme.replica.hints;

import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.storage.records.HintStore.Hint;
import io.gramme.storage.records.HintStore.HintVisitor;
import io.gramme.storage.records.HintStore.Skipped;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** Connects the {@link HintDelivery} of a {@link HintBuffer} with the store and other actors. */
final class BufferPorts implements HintDelivery.Ports {

  /**
   * The addresses of the buffer and its parent.
   *
   * @param grants receives the responses of admission control
   * @param replies receives the responses of replicas
   */
  record Refs(
      ActorRef<HintBuffers.Command> parent,
      ActorRef<Admission.Answer> grants,
      ActorRef<VnodeProtocol.Reply> replies) {}

  private final HintBuffers.Dependencies dependencies;
  private final NodeId target;
  private final TargetHints hints;
  private final Refs refs;
  private final HintHost<HintBuffer.Command> host;
  private Peers peers = Peers.NONE;

  BufferPorts(
      HintBuffers.Dependencies dependencies,
      NodeId target,
      TargetHints hints,
      HintHost<HintBuffer.Command> host,
      Refs refs) {
    this.dependencies = dependencies;
    this.target = target;
    this.hints = hints;
    this.refs = refs;
    this.host = host;
  }

  void onPeers(Peers current) {
    peers = current;
  }

  @Override
  public void askSlice() {
    dependencies.admission().tell(new Admission.Ask(WorkKind.HANDOFF, refs.grants()));
  }

  @Override
  public void scan(HintCursor from, HintVisitor visitor) {
    hints.damaged().onSkipped(visit(from, visitor));
  }

  private Skipped visit(HintCursor from, HintVisitor visitor) {
    if (!(from instanceof HintCursor.After after))
      return dependencies.store().forEach(target, visitor);
    HintPosition position = after.position();
    return dependencies.store().forEachAfter(target, position.partition(), position.key(), visitor);
  }

  @Override
  public Optional<Hint> current(HintPosition position) {
    return hints.current(position);
  }

  @Override
  public void remove(HintPosition position) {
    hints.remove(position);
  }

  @Override
  public void send(NodeId to, VnodeProtocol.Merge merge) {
    host.send(to, peers, merge);
  }

  @Override
  public ActorRef<VnodeProtocol.Reply> replies() {
    return refs.replies();
  }

  @Override
  public void requireRepair(long request, int partition) {
    refs.parent().tell(new HintBuffers.PendingRepairFound(target, partition, request, host.self()));
  }

  @Override
  public long wallMillis() {
    return dependencies.node().nowMillis();
  }

  @Override
  public long steadyMillis() {
    return host.steadyMillis();
  }

  @Override
  public double chance() {
    return host.chance();
  }
}
