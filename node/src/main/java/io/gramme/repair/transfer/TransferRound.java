package io.gramme.repair.transfer;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.TransferProgress;
import io.gramme.repair.transfer.TransferEffect.Compare;
import io.gramme.repair.transfer.TransferEffect.DeleteCheckpoint;
import io.gramme.repair.transfer.TransferEffect.Enrol;
import io.gramme.repair.transfer.TransferEffect.Fence;
import io.gramme.repair.transfer.TransferEffect.Publish;
import io.gramme.repair.transfer.TransferEffect.ReleaseFetch;
import io.gramme.repair.transfer.TransferEffect.Save;
import io.gramme.repair.transfer.TransferEffect.StopFetching;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fenced;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VoteProtocol.HighestPromise;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The protocol by which a node becomes a replica of a partition (Dynamo §4.9, with a fence and a
 * joint stage, see {@link Stage}).
 *
 * <pre>
 *   begin ─► Queued ─granted─► Fetching ─stored─► Comparing ─equal─► Ready ─joint─► Fencing
 *              ▲                  │ failed         publishes READY                     │
 *              └──── Pausing ◄────┘                                                    │
 *                                                                                      │
 *   Finished ◄─settled─ Complete ◄─enrolled─ Enrolling ◄──all old replicas are fenced──┘
 *               publishes COMPLETE
 * </pre>
 *
 * <p>The fetch only saves time: it can miss concurrent writes, and its source can lack data. The
 * comparison with all other replicas ensures that nothing is missing. The decisive comparison is
 * that of the enrolment. It starts after the fence excludes coordinators that still use the pending
 * stage and do not write to this node. The enrolment also takes over the promises of the old
 * replicas before they leave.
 *
 * <p>A bucket with a higher {@code n_val} than the ring's N has further replicas, which run no
 * transfer. This node fences them too. It then has all earlier writes, and passes them to the new
 * further replicas by a third comparison ({@link Spreading}) before it publishes COMPLETE.
 *
 * <p>No failure ends the round: it retries the same step after a backoff. After a crash, the node
 * continues at its checkpoint or at the transfer progress that it has published. Late and repeated
 * replies have no effect.
 */
sealed interface TransferRound {

  /** The fetch queue has a place for this partition. */
  default Step<TransferRound, TransferEffect> onFetchGranted() {
    return Step.to(this);
  }

  /** A page was fetched, stored and synced. */
  default Step<TransferRound, TransferEffect> onStored(long number, Checkpoint.Stored slice) {
    return Step.to(this);
  }

  /** The fetch has failed. */
  default Step<TransferRound, TransferEffect> onFailed(long number, String why) {
    return Step.to(this);
  }

  /** This replica was compared with all others since the request, and is equal. */
  default Step<TransferRound, TransferEffect> onCompared(long number) {
    return Step.to(this);
  }

  /** An old replica has responded to the fence. One with promises confirms with them. */
  default Step<TransferRound, TransferEffect> onFenceReply(Reply reply) {
    if (reply instanceof Refused refused)
      return onNotFenced(
          reply.from(),
          refused.why() == Reason.HINTS_FULL
              ? "it delivers its hints before it leaves"
              : refused.why().name());
    boolean isFenced = reply instanceof Fenced || reply instanceof HighestPromise;
    return isFenced ? onFenced(reply.from()) : Step.to(this);
  }

  /**
   * A replica stored the fence. It rejects requests for the pending stage, also after a restart.
   */
  default Step<TransferRound, TransferEffect> onFenced(NodeId from) {
    return Step.to(this);
  }

  /** A replica did not store the fence. */
  default Step<TransferRound, TransferEffect> onNotFenced(NodeId from, String why) {
    return Step.to(this);
  }

  /** This replica has enrolled since the request. */
  default Step<TransferRound, TransferEffect> onEnrolled() {
    return Step.to(this);
  }

  /** The timer of the last {@link TransferEffect.Await} has expired. */
  default Step<TransferRound, TransferEffect> onTimer() {
    return Step.to(this);
  }

  /** The stage or the transfer progress may have changed. */
  default Step<TransferRound, TransferEffect> onRingView(RingView view) {
    return view.stage() == Stage.SETTLED ? Finished.now() : Step.to(with(progress().with(view)));
  }

  /** The reachable nodes have changed. */
  default Step<TransferRound, TransferEffect> onReachable(Set<NodeId> reachable) {
    return Step.to(with(progress().with(reachable)));
  }

  TransferRoundProgress progress();

  /** The same state with other progress. */
  TransferRound with(TransferRoundProgress progress);

  /**
   * The nodes that take part.
   *
   * @param self the new replica
   * @param holders the old replicas that still participate in the ring, in the order of the old
   *     preference list
   * @param further the participants behind the first N that store keys of a higher {@code n_val},
   *     before or after the change. The fence keeps a new one from cleaning up by its old ring.
   *     Also the nodes that leave without a partition, whose fence waits for their hints
   */
  record Plan(NodeId self, List<NodeId> holders, List<NodeId> further, TransferSettings settings) {

    public Plan {
      holders = List.copyOf(holders);
      further = List.copyOf(further);
    }

    /**
     * The plan of a node that gains a partition in this ring.
     *
     * @param maxReplicas the highest {@code n_val} of any bucket
     */
    static Plan of(
        NodeId self, Ring ring, int partition, int maxReplicas, TransferSettings settings) {
      int n = ring.version().replicas();
      List<NodeId> holders =
          ring.originList(partition).stream()
              .limit(n)
              .filter(ring.participants()::contains)
              .toList();
      List<NodeId> further =
          Stream.concat(
                  Stream.of(ring.originList(partition), ring.targetList(partition))
                      .flatMap(list -> list.stream().limit(maxReplicas).skip(n)),
                  ring.leavingWithoutPartition(partition).stream())
              .filter(ring.participants()::contains)
              .distinct()
              .toList();
      return new Plan(self, holders, further, settings);
    }

    /** The nodes that must store the fence. */
    List<NodeId> fenced() {
      return Stream.concat(holders.stream(), further.stream()).distinct().toList();
    }

    /** The nodes from which the partition can be fetched. */
    List<NodeId> sources() {
      return holders.stream().filter(node -> !node.equals(self)).toList();
    }
  }

  /**
   * The state of the partition in this node's ring.
   *
   * @param reached the transfer progress of this node; empty before READY
   */
  record RingView(Stage stage, Optional<TransferProgress> reached) {

    static RingView of(NodeId self, Ring ring, int partition) {
      Optional<TransferProgress> reached = Optional.empty();
      for (TransferProgress each : TransferProgress.values())
        if (ring.progress().has(partition, self, each)) reached = Optional.of(each);
      return new RingView(ring.stage(partition), reached);
    }

    boolean has(TransferProgress other) {
      return reached.filter(known -> known.compareTo(other) >= 0).isPresent();
    }
  }

  /**
   * Starts at the checkpoint, or at the transfer progress that was published before a restart.
   *
   * @param reachable the reachable nodes
   */
  static Step<TransferRound, TransferEffect> begin(
      Plan plan, Checkpoint checkpoint, RingView view, Set<NodeId> reachable) {
    TransferRoundProgress progress =
        new TransferRoundProgress(plan, checkpoint, view, reachable, 0, 0, 0, "");
    if (view.stage() == Stage.SETTLED) return Finished.now();
    if (view.has(TransferProgress.COMPLETE)) return Complete.enter(progress);
    if (view.has(TransferProgress.READY)) return Ready.enter(progress);
    return progress.advance();
  }

  /** Waits for a place in the fetch queue. */
  record Queued(TransferRoundProgress progress) implements TransferRound {

    @Override
    public Step<TransferRound, TransferEffect> onFetchGranted() {
      Step<TransferRound, TransferEffect> step = progress.fetch();
      return step.next() instanceof Fetching ? step : step.after(new ReleaseFetch());
    }

    @Override
    public TransferRound with(TransferRoundProgress other) {
      return new Queued(other);
    }
  }

  /** Fetches the partition from one source. */
  record Fetching(TransferRoundProgress progress, NodeId source) implements TransferRound {

    @Override
    public Step<TransferRound, TransferEffect> onStored(long number, Checkpoint.Stored slice) {
      if (number != progress.number()) return Step.to(this);
      TransferRoundProgress updated = progress.with(progress.checkpoint().after(slice));
      Step<TransferRound, TransferEffect> step =
          slice.isEnd()
              ? updated.advance().after(new ReleaseFetch())
              : Step.to(new Fetching(updated, source));
      return step.after(new Save(updated.checkpoint()));
    }

    @Override
    public Step<TransferRound, TransferEffect> onFailed(long number, String why) {
      return number == progress.number()
          ? progress.failed(source + ": " + why).after(new ReleaseFetch())
          : Step.to(this);
    }

    @Override
    public Step<TransferRound, TransferEffect> onReachable(Set<NodeId> reachable) {
      TransferRoundProgress now = progress.with(reachable);
      if (reachable.contains(source)) return Step.to(new Fetching(now, source));
      return now.failed(source + " became unreachable")
          .after(new ReleaseFetch())
          .after(new StopFetching());
    }

    @Override
    public TransferRound with(TransferRoundProgress other) {
      return new Fetching(other, source);
    }
  }

  /** Waits for a retry after a failure. */
  record Pausing(TransferRoundProgress progress) implements TransferRound {

    @Override
    public Step<TransferRound, TransferEffect> onTimer() {
      return progress.advance();
    }

    @Override
    public Step<TransferRound, TransferEffect> onReachable(Set<NodeId> reachable) {
      boolean isMore = !progress.reachable().containsAll(reachable);
      TransferRoundProgress now = progress.with(reachable);
      return isMore ? now.withoutFailures().advance() : Step.to(new Pausing(now));
    }

    @Override
    public TransferRound with(TransferRoundProgress other) {
      return new Pausing(other);
    }
  }

  /** Waits for the comparison of this replica with all others. */
  record Comparing(TransferRoundProgress progress) implements TransferRound {

    static Step<TransferRound, TransferEffect> begin(TransferRoundProgress progress) {
      TransferRoundProgress next = progress.numbered();
      return Step.to(
          new Comparing(next),
          new Compare(next.number()),
          next.await(next.plan().settings().timeout()));
    }

    @Override
    public Step<TransferRound, TransferEffect> onCompared(long number) {
      if (number != progress.number()) return Step.to(this);
      return Ready.enter(progress.withoutFailures());
    }

    /** Repeats the request, because a comparison can take longer than the timeout. */
    @Override
    public Step<TransferRound, TransferEffect> onTimer() {
      return Step.to(
          this,
          new Compare(progress.number()),
          progress.await(progress.plan().settings().timeout()));
    }

    @Override
    public TransferRound with(TransferRoundProgress other) {
      return new Comparing(other);
    }
  }

  /**
   * Has published READY. The joint stage begins when all new replicas have done so.
   *
   * @param isJoint whether the joint stage has begun; the fences follow after a delay
   */
  record Ready(TransferRoundProgress progress, boolean isJoint) implements TransferRound {

    static Step<TransferRound, TransferEffect> enter(TransferRoundProgress progress) {
      return waitForStage(progress).after(new Publish(TransferProgress.READY));
    }

    private static Step<TransferRound, TransferEffect> waitForStage(
        TransferRoundProgress progress) {
      boolean isJoint = progress.isAtLeast(Stage.JOINT);
      TransferSettings settings = progress.plan().settings();
      return Step.to(
          new Ready(progress, isJoint),
          progress.await(isJoint ? settings.fenceDelay() : settings.backoff()));
    }

    @Override
    public Step<TransferRound, TransferEffect> onRingView(RingView view) {
      if (view.stage() == Stage.SETTLED) return Finished.now();
      TransferRoundProgress now = progress.with(view);
      return isJoint ? Step.to(new Ready(now, true)) : waitForStage(now);
    }

    @Override
    public Step<TransferRound, TransferEffect> onTimer() {
      if (isJoint) return Fencing.begin(progress);
      return progress.view().has(TransferProgress.READY)
          ? waitForStage(progress)
          : waitForStage(progress).after(new Publish(TransferProgress.READY));
    }

    @Override
    public TransferRound with(TransferRoundProgress other) {
      return new Ready(other, isJoint);
    }
  }

  /**
   * Sets the fences of all old replicas.
   *
   * @param unfenced replicas that have not confirmed the fence
   */
  record Fencing(TransferRoundProgress progress, Set<NodeId> unfenced) implements TransferRound {

    public Fencing {
      unfenced = Set.copyOf(unfenced);
    }

    static Step<TransferRound, TransferEffect> begin(TransferRoundProgress progress) {
      return new Fencing(progress, Set.copyOf(progress.plan().fenced())).ask();
    }

    private Step<TransferRound, TransferEffect> ask() {
      if (unfenced.isEmpty()) return new Enrolling(progress.withoutFailures()).onTimer();
      List<TransferEffect> effects = new ArrayList<>();
      for (NodeId holder : progress.plan().fenced()) {
        if (unfenced.contains(holder)) effects.add(new Fence(holder));
      }
      effects.add(progress.await(progress.plan().settings().backoff()));
      return Step.to(this, effects);
    }

    @Override
    public Step<TransferRound, TransferEffect> onFenced(NodeId from) {
      if (!unfenced.contains(from)) return Step.to(this);
      Set<NodeId> remaining = new HashSet<>(unfenced);
      remaining.remove(from);
      Fencing next = new Fencing(progress, remaining);
      return remaining.isEmpty() ? next.ask() : Step.to(next);
    }

    @Override
    public Step<TransferRound, TransferEffect> onNotFenced(NodeId from, String why) {
      return Step.to(new Fencing(progress.withError(from + ": " + why), unfenced));
    }

    @Override
    public Step<TransferRound, TransferEffect> onTimer() {
      return ask();
    }

    @Override
    public TransferRound with(TransferRoundProgress other) {
      return new Fencing(other, unfenced);
    }
  }

  /** Waits for the enrolment of this replica. All old replicas have stored the fence. */
  record Enrolling(TransferRoundProgress progress) implements TransferRound {

    @Override
    public Step<TransferRound, TransferEffect> onEnrolled() {
      return Spreading.begin(progress);
    }

    @Override
    public Step<TransferRound, TransferEffect> onTimer() {
      return Step.to(this, new Enrol(), progress.await(progress.plan().settings().timeout()));
    }

    @Override
    public TransferRound with(TransferRoundProgress other) {
      return new Enrolling(other);
    }
  }

  /**
   * Waits until the further replicas have what this one has collected. The comparison before can
   * have visited a new replica earlier than the old one with a write.
   */
  record Spreading(TransferRoundProgress progress) implements TransferRound {

    static Step<TransferRound, TransferEffect> begin(TransferRoundProgress progress) {
      return progress.plan().further().isEmpty()
          ? Complete.enter(progress)
          : new Spreading(progress.numbered()).onTimer();
    }

    @Override
    public Step<TransferRound, TransferEffect> onCompared(long number) {
      return number == progress.number() ? Complete.enter(progress) : Step.to(this);
    }

    @Override
    public Step<TransferRound, TransferEffect> onTimer() {
      return Step.to(
          this,
          new Compare(progress.number()),
          progress.await(progress.plan().settings().timeout()));
    }

    @Override
    public TransferRound with(TransferRoundProgress other) {
      return new Spreading(other);
    }
  }

  /** Has published COMPLETE. The partition is settled when all new replicas have done so. */
  record Complete(TransferRoundProgress progress) implements TransferRound {

    static Step<TransferRound, TransferEffect> enter(TransferRoundProgress progress) {
      return Step.to(
          new Complete(progress),
          new Publish(TransferProgress.COMPLETE),
          progress.await(progress.plan().settings().backoff()));
    }

    @Override
    public Step<TransferRound, TransferEffect> onTimer() {
      return progress.view().has(TransferProgress.COMPLETE) ? Step.to(this) : enter(progress);
    }

    @Override
    public TransferRound with(TransferRoundProgress other) {
      return new Complete(other);
    }
  }

  /** The transfer has ended. */
  record Finished() implements TransferRound {

    static Step<TransferRound, TransferEffect> now() {
      return Step.to(
          new Finished(), new StopFetching(), new ReleaseFetch(), new DeleteCheckpoint());
    }

    @Override
    public Step<TransferRound, TransferEffect> onRingView(RingView view) {
      return Step.to(this);
    }

    @Override
    public Step<TransferRound, TransferEffect> onReachable(Set<NodeId> reachable) {
      return Step.to(this);
    }

    @Override
    public TransferRoundProgress progress() {
      throw new IllegalStateException("a finished transfer has no progress");
    }

    @Override
    public TransferRound with(TransferRoundProgress progress) {
      return this;
    }
  }
}
