package io.gramme.repair.transfer;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.TransferMark;
import io.gramme.repair.Host;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.enrolment.Enroller;
import io.gramme.replica.vnode.TransferProtocol;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;

/** Runs one {@link TransferRound} with its messages and its timer. Not thread-safe. */
public final class TransferRunner {

  /** The fetch, the checkpoint and the transfer mark of one partition. */
  public interface Ports {

    /** Requests a place in the fetch queue. {@link TransferRunner#onFetchGranted} follows. */
    void requestFetch();

    void releaseFetch();

    /**
     * {@link TransferRunner#onStored} follows for each page, or {@link TransferRunner#onFailed}.
     */
    void fetch(long number, NodeId source, Blob after);

    void stopFetching();

    void save(Checkpoint checkpoint);

    void deleteCheckpoint();

    void publish(TransferMark mark);
  }

  /**
   * The parameters of a transfer.
   *
   * @param ring in which this node gains the partition
   * @param antiEntropy compares partitions on request
   * @param enroller enrols replicas on request
   */
  public record Request(
      int partition,
      Ring ring,
      TransferSettings settings,
      ActorRef<AntiEntropy.Command> antiEntropy,
      ActorRef<Enroller.Command> enroller) {}

  private final Host host;
  private final Ports ports;
  private final Request request;
  private final int partition;
  private final Effects effects = new Effects();
  private final ActorRef<AntiEntropy.Compared> comparisons;
  private final ActorRef<Enroller.Enrolled> enrolments;
  private final ActorRef<Reply> replies;
  private Ring ring;
  private TransferRound round = new TransferRound.Finished();

  /**
   * @param host serves no other runner
   */
  public TransferRunner(Host host, Ports ports, Request request) {
    this.host = host;
    this.ports = ports;
    this.request = request;
    this.partition = request.partition();
    this.ring = request.ring();
    this.comparisons =
        host.replyTo(AntiEntropy.Compared.class, done -> apply(round.onCompared(done.number())));
    this.enrolments = host.replyTo(Enroller.Enrolled.class, done -> apply(round.onEnrolled()));
    this.replies = host.replyTo(Reply.class, reply -> apply(round.onFenceReply(reply)));
  }

  /** Precedes all other inputs. */
  public void begin(Checkpoint checkpoint, Set<NodeId> reachable) {
    var plan = TransferRound.Plan.of(host.node().id(), ring, partition, request.settings());
    apply(TransferRound.begin(plan, checkpoint, view(), reachable));
  }

  /** A transfer stage or mark of the same ring version has changed. */
  public void onRing(Ring now) {
    ring = now;
    apply(round.onRingView(view()));
  }

  /** The reachable peers have changed. */
  public void onPeers(Set<NodeId> reachable) {
    apply(round.onReachable(reachable));
  }

  /** A consistent type exists. A repetition has no effect. */
  public void onConsistentType() {
    apply(round.onConsistentType());
  }

  public void onFetchGranted() {
    apply(round.onFetchGranted());
  }

  public void onStored(long number, Checkpoint.Stored page) {
    apply(round.onStored(number, page));
  }

  public void onFailed(long number, String why) {
    apply(round.onFailed(number, why));
  }

  /** No input may follow then. */
  public boolean isFinished() {
    return round instanceof TransferRound.Finished;
  }

  TransferRound round() {
    return round;
  }

  private TransferRound.RingView view() {
    return TransferRound.RingView.of(host.node().id(), ring, partition);
  }

  private void apply(Step<TransferRound, TransferEffect> step) {
    round = step.next();
    for (TransferEffect effect : step.effects()) effect.performOn(effects);
  }

  private final class Effects implements TransferEffect.Shell {

    @Override
    public void requestFetch() {
      ports.requestFetch();
    }

    @Override
    public void releaseFetch() {
      ports.releaseFetch();
    }

    @Override
    public void fetch(long number, NodeId source, Blob after) {
      ports.fetch(number, source, after);
    }

    @Override
    public void stopFetching() {
      ports.stopFetching();
    }

    @Override
    public void save(Checkpoint checkpoint) {
      ports.save(checkpoint);
    }

    @Override
    public void deleteCheckpoint() {
      ports.deleteCheckpoint();
    }

    @Override
    public void publish(TransferMark mark) {
      ports.publish(mark);
    }

    @Override
    public void compare(long number) {
      request
          .antiEntropy()
          .tell(new AntiEntropy.Compare(partition, ring.id(), number, comparisons));
    }

    @Override
    public void enrol() {
      request.enroller().tell(new Enroller.EnrolGained(partition, ring.id(), enrolments));
    }

    /** The stamp of the joint stage is the lowest that the replica accepts from now on. */
    @Override
    public void fence(NodeId holder) {
      long deadline = host.deadline(request.settings().timeout());
      host.send(
          holder,
          new TransferProtocol.Fence(0, partition, ring.stamp(partition), deadline, replies));
    }

    @Override
    public void await(Duration time) {
      host.startTimer("timer", time, () -> apply(round.onTimer()));
    }
  }
}
