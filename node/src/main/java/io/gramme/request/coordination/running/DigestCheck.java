package io.gramme.request.coordination.running;

import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.merkle.TreeShape;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetLeaves;
import io.gramme.replica.vnode.protocol.TreeProtocol.Leaves;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.read.ReadTargets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Asks primaries whether their hash trees still have a digest for a key. No node reads the record.
 * The result has no guarantee of a read, so it can only postpone one.
 */
public final class DigestCheck implements Coordinator {

  /**
   * The subject of a check.
   *
   * @param replicas the replica count of the key, which selects the tree
   * @param targets with at least one primary
   */
  public record Plan(Key key, EntryDigest known, int replicas, ReadTargets targets) {}

  private final RequestHost host;
  private final RequestScope scope;
  private final Plan plan;
  private final Consumer<Boolean> callback;
  private final Set<NodeId> awaited;

  /**
   * @param callback receives once whether all primaries have confirmed the digest in time
   */
  public DigestCheck(RequestHost host, RequestScope scope, Plan plan, Consumer<Boolean> callback) {
    this.host = host;
    this.scope = scope;
    this.plan = plan;
    this.callback = callback;
    this.awaited = new HashSet<>(plan.targets().primaries());
  }

  @Override
  public void begin() {
    host.startTimer(TIMER, new RequestEvent.TimeoutPassed(), scope.replicaTimeout());
    long hash = plan.known().keyHash();
    var get =
        new GetLeaves(
            scope.numberOf(0),
            plan.targets().partition(),
            plan.replicas(),
            List.of(TreeShape.DEFAULT.leafOf(hash)),
            Math.floorMod(hash, GetLeaves.MAX_PARTS),
            GetLeaves.MAX_PARTS,
            scope.deadlineMillis(),
            scope.replies());
    for (NodeId primary : plan.targets().primaries()) scope.send(primary, get);
  }

  @Override
  public void onReplied(VnodeProtocol.Reply reply) {
    if (!awaited.remove(reply.from())) return;
    boolean isSame =
        reply instanceof Leaves leaves
            && leaves.entries().contains(new LeafEntry(plan.key(), plan.known().digest()));
    if (!isSame || awaited.isEmpty()) finish(isSame);
  }

  /** A check is never forwarded. */
  @Override
  public void onForwardAnswered(CoordinationProtocol.WriteAnswered answer) {}

  @Override
  public void onNodeSuspected(NodeId node) {
    onNodeLost(node);
  }

  @Override
  public void onNodeLost(NodeId node) {
    if (awaited.contains(node)) finish(false);
  }

  @Override
  public void onTimeoutPassed() {
    finish(false);
  }

  @Override
  public void onDeadlinePassed() {
    finish(false);
  }

  @Override
  public boolean isFinished() {
    return awaited.isEmpty();
  }

  private void finish(boolean isUnchanged) {
    awaited.clear();
    scope.end();
    callback.accept(isUnchanged);
  }
}
