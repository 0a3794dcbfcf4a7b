package io.gramme.repair.transfer;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.machine.Step;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.replica.vnode.TransferProtocol;
import io.gramme.replica.vnode.TransferProtocol.MatchingFound;
import io.gramme.replica.vnode.TransferProtocol.RecordCopy;
import io.gramme.replica.vnode.TransferProtocol.RecordPage;
import io.gramme.replica.vnode.TransferProtocol.RecordsCleanedUp;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VnodeProtocol.Command;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages and the timer of a real {@link CleanupRound}. */
public final class HostedCleanup implements CleanupEffect.Shell {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final SimulatedHost host;
  private final Ring ring;
  private final int partition;
  private final ActorRef<Reply> replies;

  /** The round names replicas in an order that differs between processes; a seed must not. */
  private final SortedMap<NodeId, List<Command>> outbox = new TreeMap<>();

  private CleanupRound round;
  private long timerNumber;

  /**
   * Begins the cleanup of a node that stores records of a settled partition without being their
   * replica.
   */
  public HostedCleanup(SimulatedHost host, Ring ring, int partition) {
    this.partition = partition;
    this.host = host;
    this.ring = ring;
    this.replies = host.replyTo(this::onReply);
    boolean mayPush = ring.participants().contains(host.id());
    int rank = ring.rank(partition, host.id());
    apply(CleanupRound.begin(new CleanupRound.Plan(ring.targetList(partition), rank, mayPush)));
  }

  /** Another ring version stops the cleanup. */
  public void onRing(Ring now) {
    if (!now.id().equals(ring.id())) round = new CleanupRound.Finished();
  }

  public boolean isFinished() {
    return round instanceof CleanupRound.Finished;
  }

  private void onReply(Reply reply) {
    long call = reply.request();
    if (reply instanceof RecordPage it) apply(round.onRead(it.copies(), it.last(), it.isEnd()));
    else if (reply instanceof MatchingFound it) apply(round.onMatchingFound(call, it.entries()));
    else if (reply instanceof VnodeProtocol.Stored) apply(round.onStored(call));
    else if (reply instanceof RecordsCleanedUp it) apply(round.onCleanedUp(it.count()));
    else apply(round.onFailure(call));
  }

  private void apply(Step<CleanupRound, CleanupEffect> step) {
    round = step.next();
    for (CleanupEffect effect : step.effects()) effect.performOn(this);
    outbox.forEach((to, commands) -> commands.forEach(command -> host.send(to, command)));
    outbox.clear();
  }

  private void send(NodeId to, Command command) {
    outbox.computeIfAbsent(to, first -> new ArrayList<>()).add(command);
  }

  @Override
  public void askSlice() {
    host.startTimer(Duration.ZERO, () -> apply(round.onSlice()));
  }

  @Override
  public void read(Blob after, int maxReplicas) {
    int most = Math.min(maxReplicas, ReplicationPolicy.MAX_REPLICAS);
    send(
        host.id(),
        new TransferProtocol.FetchRecords(
            0, partition, after, RecordPage.MAX_BYTES, 1, most, deadline(), replies));
  }

  @Override
  public void findMatching(long call, NodeId replica, List<LeafEntry> entries) {
    send(replica, new TransferProtocol.FindMatching(call, partition, entries, deadline(), replies));
  }

  @Override
  public void push(long call, NodeId replica, RecordCopy copy) {
    send(
        replica,
        new VnodeProtocol.Merge(
            call,
            partition,
            copy.key(),
            copy.siblings(),
            copy.policy(),
            VnodeProtocol.MergeCause.TRANSFER,
            Durability.SYNC,
            deadline(),
            replies));
  }

  @Override
  public void cleanUp(List<LeafEntry> entries) {
    send(
        host.id(),
        new TransferProtocol.CleanUpRecords(
            0, partition, ring.stamp(partition), entries, deadline(), replies));
  }

  @Override
  public void awaitAnswers() {
    long current = ++timerNumber;
    host.startTimer(
        TIMEOUT,
        () -> {
          if (current == timerNumber) apply(round.onDeadline());
        });
  }

  @Override
  public void report(long cleanedUp, long remaining) {}

  private long deadline() {
    return host.deadline(TIMEOUT);
  }
}
