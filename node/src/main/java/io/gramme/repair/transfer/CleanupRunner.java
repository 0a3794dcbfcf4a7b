package io.gramme.repair.transfer;

import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.machine.Step;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.documents.TransferStatus.Outgoing;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.FailingKeys.Work;
import io.gramme.repair.Host;
import io.gramme.repair.Worker;
import io.gramme.replica.vnode.KeyAttempts;
import io.gramme.replica.vnode.protocol.TransferProtocol;
import io.gramme.replica.vnode.protocol.TransferProtocol.MatchingFound;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordCopy;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordPage;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordsCleanedUp;
import io.gramme.replica.vnode.protocol.TreeProtocol;
import io.gramme.replica.vnode.protocol.TreeProtocol.Roots;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the records that this node no longer replicates, one settled partition at a time. It
 * checks whether a partition has such records, and then runs a {@link CleanupRound} with its
 * messages and its timer. Not thread-safe.
 */
public final class CleanupRunner implements Worker, CleanupEffect.Shell {

  private static final Logger LOG = LoggerFactory.getLogger(CleanupRunner.class);
  private static final Duration TICK = Duration.ofSeconds(1);

  /** The range of request numbers of one check. Replies to earlier checks have no effect. */
  private static final long CALLS_PER_CHECK = 1L << 32;

  /** The partition in progress, with the ring at the start of the check. */
  private record Current(int partition, int rank, Ring ring) {}

  private final Host host;
  private final NodeId self;
  private final TransferSettings settings;
  private final Consumer<Outgoing> view;
  private final ActorRef<VnodeProtocol.Reply> replies;
  private final CleanupPlan plan;
  private final KeyAttempts attempts = new KeyAttempts();
  private Optional<Ring> ring = Optional.empty();
  private Set<NodeId> reachable = Set.of();
  private boolean isPaused;
  private Optional<Current> current = Optional.empty();
  private CleanupRound round = new CleanupRound.Finished();
  private long check;
  private long cleanedUp;

  public CleanupRunner(Host host, TransferSettings settings, Consumer<Outgoing> view) {
    this.host = host;
    this.self = host.node().id();
    this.settings = settings;
    this.view = view;
    this.plan = new CleanupPlan(settings.backoff().toMillis(), settings.checkEvery().toMillis());
    this.replies = host.replyTo(VnodeProtocol.Reply.class, this::onReply);
  }

  /** Another ring version stops the current check. */
  @Override
  public void onRing(Ring now) {
    boolean isSame = ring.filter(before -> before.id().equals(now.id())).isPresent();
    ring = Optional.of(now);
    plan.onRing(now, self);
    if (!isSame) stopRound();
    view.accept(plan.view(cleanedUp));
    checkNext();
  }

  @Override
  public void onPeers(Peers peers) {
    reachable = peers.reachable();
  }

  /** An operator has paused or resumed transfers. */
  void onPaused(boolean isNowPaused) {
    isPaused = isNowPaused;
    if (isPaused) stopRound();
    checkNext();
  }

  @Override
  public void onTick() {
    checkNext();
  }

  @Override
  public Duration tickInterval() {
    return TICK;
  }

  private void stopRound() {
    attempts.end();
    check++;
    current = Optional.empty();
    round = new CleanupRound.Finished();
  }

  /** Checks the next due partition, unless a check is in progress. */
  private void checkNext() {
    if (isPaused || current.isPresent() || ring.isEmpty()) return;
    var next = plan.next(now());
    if (next.isEmpty()) return;
    int partition = next.getAsInt();
    check++;
    current = Optional.of(new Current(partition, ring.get().rank(partition, self), ring.get()));
    askSlice();
  }

  /** The first slice only checks whether the partition stores any such records. */
  private void onSliceAnswered(Admission.Answer answer) {
    if (current.isEmpty()) return;
    if (!(answer instanceof Admission.Granted)) {
      end(1, "the queue for background work on this node is full");
    } else if (round instanceof CleanupRound.Finished) {
      host.send(
          self,
          new TreeProtocol.GetRoots(request(0), current.get().partition(), deadline(), replies));
      awaitAnswers();
    } else {
      apply(round.onSlice());
    }
  }

  private void onReply(VnodeProtocol.Reply reply) {
    if (current.isEmpty() || reply.request() / CALLS_PER_CHECK != check) return;
    attempts.onReply(reply);
    long call = reply.request() % CALLS_PER_CHECK;
    if (reply instanceof Roots roots) onRoots(roots);
    else if (reply instanceof RecordPage page)
      apply(round.onRead(page.copies(), page.last(), page.isEnd()));
    else if (reply instanceof MatchingFound matching)
      apply(round.onMatchingFound(call, matching.entries()));
    else if (reply instanceof Stored) apply(round.onStored(call));
    else if (reply instanceof RecordsCleanedUp cleanup) apply(round.onCleanedUp(cleanup.count()));
    else if (call == 0) end(1, "the replica of this node rejected the request: " + reply);
    else apply(round.onFailure(call));
  }

  private void onRoots(Roots roots) {
    if (!(round instanceof CleanupRound.Finished)) return;
    Current checked = current.orElseThrow();
    boolean isEmpty = roots.roots().keySet().stream().noneMatch(each -> each <= checked.rank());
    if (isEmpty) {
      end(0, "");
      return;
    }
    boolean isParticipant = checked.ring().participants().contains(self);
    apply(
        CleanupRound.begin(
            new CleanupRound.Plan(
                checked.ring().targetList(checked.partition()), checked.rank(), isParticipant)));
  }

  private void onCallFailed(long ofCheck, long call) {
    if (ofCheck == check) apply(round.onFailure(call));
  }

  private void onDeadline(long ofCheck) {
    if (ofCheck != check || current.isEmpty()) return;
    if (round instanceof CleanupRound.Finished) end(1, "the replica of this node did not reply");
    else apply(round.onDeadline());
  }

  private void apply(Step<CleanupRound, CleanupEffect> step) {
    round = step.next();
    for (CleanupEffect effect : step.effects()) effect.performOn(this);
  }

  private void end(long remaining, String lastError) {
    Current checked = current.orElseThrow();
    host.node()
        .stats()
        .failingKeys()
        .onPass(Work.CLEANUP, checked.partition(), attempts.end(), now());
    plan.onChecked(checked.partition(), remaining > 0, lastError, now());
    stopRound();
    view.accept(plan.view(cleanedUp));
    checkNext();
  }

  @Override
  public void askSlice() {
    host.askForSlice(WorkKind.TRANSFER, this::onSliceAnswered);
  }

  @Override
  public void read(Blob after, int maxReplicas) {
    host.send(
        self,
        new TransferProtocol.FetchRecords(
            request(0),
            current.orElseThrow().partition(),
            after,
            settings.sliceBytes(),
            1,
            Math.min(maxReplicas, ReplicationPolicy.MAX_REPLICAS),
            deadline(),
            replies));
  }

  @Override
  public void findMatching(long call, NodeId replica, List<LeafEntry> entries) {
    send(
        replica,
        call,
        new TransferProtocol.FindMatching(
            request(call), current.orElseThrow().partition(), entries, deadline(), replies));
  }

  @Override
  public void push(long call, NodeId replica, RecordCopy copy) {
    attempts.onSent(request(call), copy.key(), replica);
    Current checked = current.orElseThrow();
    // With the stamp, a replica that has passed the partition on rejects the record. That of the
    // partition does not change when a leave ends.
    long stamp =
        checked.ring().isMember(self)
            ? checked.ring().stamp(checked.partition())
            : checked.ring().senderStamp(self);
    send(
        replica,
        call,
        new VnodeProtocol.Merge(
            request(call),
            checked.partition(),
            stamp,
            copy.key(),
            copy.siblings(),
            copy.policy(),
            MergeCause.TRANSFER,
            Durability.SYNC,
            deadline(),
            replies));
  }

  private void send(NodeId replica, long call, VnodeProtocol.Command command) {
    long ofCheck = check;
    if (reachable.contains(replica)) host.send(replica, command);
    else host.enqueue(() -> onCallFailed(ofCheck, call));
  }

  @Override
  public void cleanUp(List<LeafEntry> entries) {
    Current checked = current.orElseThrow();
    host.send(
        self,
        new TransferProtocol.CleanUpRecords(
            request(0),
            checked.partition(),
            checked.ring().stamp(checked.partition()),
            entries,
            deadline(),
            replies));
  }

  @Override
  public void awaitAnswers() {
    long ofCheck = check;
    host.startTimer("deadline", settings.timeout(), () -> onDeadline(ofCheck));
  }

  @Override
  public void report(long deleted, long remaining) {
    cleanedUp += deleted;
    if (deleted > 0)
      LOG.debug(
          "Partition {}: deleted {} records that this node no longer replicates",
          current.orElseThrow().partition(),
          deleted);
    end(
        remaining,
        remaining > 0 ? remaining + " records are not stored by all current replicas yet" : "");
  }

  private long request(long call) {
    return check * CALLS_PER_CHECK + call;
  }

  private long deadline() {
    return host.deadline(settings.timeout());
  }

  private long now() {
    return host.node().nowMillis();
  }
}
