package io.gramme.service.backup;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.BundleProtocol.BundleAnswered;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.running.Bundles;
import io.gramme.request.coordination.running.CoordinationProtocol;
import io.gramme.request.coordination.running.Coordinator;
import io.gramme.request.coordination.running.RequestEvent;
import io.gramme.request.coordination.running.RequestHost;
import io.gramme.request.coordination.running.RequestScope;
import io.gramme.service.backup.PendingRecord.Merged;
import java.util.List;
import java.util.Set;

/**
 * Sends the records of one batch to their reachable replicas, and waits for all primaries among
 * these. Each node receives its merges in a bundle.
 */
final class ImportCoordinator implements Coordinator {

  private final RequestHost host;
  private final RequestScope request;

  /** The place of a record is the phase in the number of its messages. */
  private final List<PendingRecord> records;

  private int awaited;

  /**
   * @param onEnded runs once, also if the actor fails. The records do not change afterwards
   */
  ImportCoordinator(
      RequestHost host, RequestScope request, List<PendingRecord> records, Runnable onEnded) {
    this.host = host;
    this.request = request;
    this.records = records;
    request.whenEnded(onEnded);
  }

  @Override
  public void begin() {
    Set<NodeId> reachable = request.reach().reachable();
    Bundles bundles = request.bundles();
    for (int place = 0; place < records.size(); place++) {
      PendingRecord record = records.get(place);
      var merge =
          record.merge(request.numberOf(place), request.deadlineMillis(), request.replies());
      for (NodeId learner : record.replicas().learners())
        if (reachable.contains(learner)) bundles.add(learner, merge);
      for (NodeId primary : record.replicas().primaries()) {
        awaited++;
        if (reachable.contains(primary)) bundles.add(primary, merge);
        else count(record, primary, Merged.FAILED);
      }
    }
    bundles.send();
    host.startTimer(TIMER, new RequestEvent.DeadlinePassed(), request.timeout());
  }

  @Override
  public void onReplied(VnodeProtocol.Reply response) {
    for (VnodeProtocol.Reply reply : BundleAnswered.unpack(response))
      count(records.get(RequestScope.phaseOf(reply.request())), reply.from(), Merged.of(reply));
  }

  @Override
  public void onForwardAnswered(CoordinationProtocol.WriteAnswered answer) {}

  /** A suspected node may still respond, which saves its range repairs. */
  @Override
  public void onNodeSuspected(NodeId node) {}

  @Override
  public void onNodeLost(NodeId node) {
    for (PendingRecord record : records) count(record, node, Merged.FAILED);
  }

  @Override
  public void onTimeoutPassed() {}

  @Override
  public void onDeadlinePassed() {
    awaited = 0;
  }

  @Override
  public boolean isFinished() {
    return awaited == 0;
  }

  @Override
  public void end() {
    request.end();
  }

  private void count(PendingRecord record, NodeId node, Merged response) {
    if (record.count(node, response)) awaited--;
  }
}
