package io.gramme.service.backup;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.BundleProtocol.BundleAnswered;
import io.gramme.replica.vnode.protocol.TransferProtocol.FindMatching;
import io.gramme.replica.vnode.protocol.TransferProtocol.MatchingFound;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.running.Bundles;
import io.gramme.request.coordination.running.CoordinationProtocol;
import io.gramme.request.coordination.running.Coordinator;
import io.gramme.request.coordination.running.RequestEvent;
import io.gramme.request.coordination.running.RequestHost;
import io.gramme.request.coordination.running.RequestScope;
import io.gramme.service.backup.PendingRecord.Merged;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sends the records of one batch to their reachable replicas, and waits for all primaries among
 * these. Each node receives its merges in a bundle.
 *
 * <p>A confirmation first asks the primaries to sync the records that they have, and sends them
 * only the others.
 */
final class ImportCoordinator implements Coordinator {

  private final RequestHost host;
  private final RequestScope request;

  /** The place of a record is the phase in the number of its messages. */
  private final List<PendingRecord> records;

  private final boolean isConfirmation;

  /** The places of each partition of a confirmation. Their phases follow those of the records. */
  private final List<List<Integer>> partitions = new ArrayList<>();

  private int awaited;

  /**
   * @param onEnded runs once, also if the actor fails. The records do not change afterwards
   */
  ImportCoordinator(
      RequestHost host,
      RequestScope request,
      List<PendingRecord> records,
      boolean isConfirmation,
      Runnable onEnded) {
    this.isConfirmation = isConfirmation;
    this.host = host;
    this.request = request;
    this.records = records;
    request.whenEnded(onEnded);
  }

  @Override
  public void begin() {
    for (PendingRecord record : records) awaited += record.replicas().primaries().size();
    if (isConfirmation) askForMatches();
    else sendAll();
    host.startTimer(TIMER, new RequestEvent.DeadlinePassed(), request.timeout());
  }

  private void sendAll() {
    Set<NodeId> reachable = request.reach().reachable();
    Bundles bundles = request.bundles();
    for (int place = 0; place < records.size(); place++) {
      PendingRecord record = records.get(place);
      var merge = mergeOf(place);
      for (NodeId learner : record.replicas().learners())
        if (reachable.contains(learner)) bundles.add(learner, merge);
      for (NodeId primary : record.replicas().primaries())
        if (reachable.contains(primary)) bundles.add(primary, merge);
        else count(record, primary, Merged.FAILED);
    }
    bundles.send();
  }

  /**
   * The records of a confirmation have one bucket, so those of a partition have equal primaries.
   */
  private void askForMatches() {
    Map<Integer, List<Integer>> byPartition = new TreeMap<>();
    for (int place = 0; place < records.size(); place++)
      byPartition
          .computeIfAbsent(records.get(place).partition(), any -> new ArrayList<>())
          .add(place);
    Set<NodeId> reachable = request.reach().reachable();
    byPartition.forEach((partition, places) -> {
      var find =
          new FindMatching(
              request.numberOf(records.size() + partitions.size()),
              partition,
              places.stream().map(it -> records.get(it).entry()).toList(),
              request.deadlineMillis(),
              request.replies());
      partitions.add(places);
      for (NodeId primary : records.get(places.get(0)).replicas().primaries())
        if (reachable.contains(primary)) request.send(primary, find);
        else fail(places, primary);
    });
  }

  @Override
  public void onReplied(VnodeProtocol.Reply response) {
    for (VnodeProtocol.Reply reply : BundleAnswered.unpack(response)) {
      int phase = RequestScope.phaseOf(reply.request());
      if (phase < records.size()) count(records.get(phase), reply.from(), Merged.of(reply));
      else if (reply instanceof MatchingFound found)
        onMatches(partitions.get(phase - records.size()), found);
      else fail(partitions.get(phase - records.size()), reply.from());
    }
  }

  private void onMatches(List<Integer> places, MatchingFound found) {
    var synced = new HashSet<>(found.entries());
    Bundles bundles = request.bundles();
    for (int place : places)
      if (synced.contains(records.get(place).entry()))
        count(records.get(place), found.from(), Merged.STORED);
      else bundles.add(found.from(), mergeOf(place));
    bundles.send();
  }

  private VnodeProtocol.Merge mergeOf(int place) {
    return records
        .get(place)
        .merge(request.numberOf(place), request.deadlineMillis(), request.replies());
  }

  private void fail(List<Integer> places, NodeId primary) {
    for (int place : places) count(records.get(place), primary, Merged.FAILED);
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
