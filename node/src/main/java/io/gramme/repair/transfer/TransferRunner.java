package io.gramme.repair.transfer;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.ReplicaCountRange;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.TransferProgress;
import io.gramme.repair.Host;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.enrolment.Enrolments;
import io.gramme.replica.vnode.protocol.TransferProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** Runs one {@link TransferRound} with its fetch, its messages and its timer. Not thread-safe. */
public final class TransferRunner {

  /** The fetch queue, the checkpoint and the transfer progress of one partition. */
  public interface Ports {

    /** Requests a place in the fetch queue. {@link TransferRunner#onFetchGranted} follows. */
    void requestFetch();

    void releaseFetch();

    void save(Checkpoint checkpoint);

    void deleteCheckpoint();

    void publish(TransferProgress reached);
  }

  /**
   * The parameters of a transfer.
   *
   * @param ring in which this node gains the partition
   * @param maxReplicas the highest {@code n_val} of any bucket
   * @param antiEntropy compares partitions on request
   * @param enroller enrols replicas on request
   */
  public record Request(
      int partition,
      Ring ring,
      int maxReplicas,
      TransferSettings settings,
      ActorRef<AntiEntropy.Command> antiEntropy,
      Consumer<Enrolments.EnrolGained> enroller) {}

  /** The request number of all fences. Those of the fetches are higher. */
  private static final long FENCE = 0;

  private final Host host;
  private final Ports ports;
  private final Request request;
  private final int partition;
  private final Effects effects = new Effects();
  private final ActorRef<AntiEntropy.Compared> comparisons;
  private final ActorRef<Enrolments.Enrolled> enrolments;
  private final ActorRef<Reply> replies;
  private Ring ring;
  private TransferRound round = new TransferRound.Finished();
  private Optional<RecordFetch> fetch = Optional.empty();
  private long lastRequest = FENCE;
  private long fetchingSinceMillis;
  private long fetchedBytes;
  private long bytesLeft = -1;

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
    this.enrolments = host.replyTo(Enrolments.Enrolled.class, done -> apply(round.onEnrolled()));
    this.replies = host.replyTo(Reply.class, this::onReply);
  }

  /** Precedes all other inputs. */
  public void begin(Checkpoint checkpoint, Set<NodeId> reachable) {
    var plan =
        TransferRound.Plan.of(
            host.node().id(), ring, partition, request.maxReplicas(), request.settings());
    apply(TransferRound.begin(plan, checkpoint, view(), reachable));
  }

  /** The transfer stage or progress of the same ring version has changed. */
  public void onRing(Ring now) {
    ring = now;
    apply(round.onRingView(view()));
  }

  /** The reachable peers have changed. */
  public void onPeers(Set<NodeId> reachable) {
    apply(round.onReachable(reachable));
  }

  public void onFetchGranted() {
    apply(round.onFetchGranted());
  }

  private void onReply(Reply reply) {
    if (reply.request() == FENCE) apply(round.onFenceReply(reply));
    else fetch.ifPresent(it -> it.onReply(reply));
  }

  /** No input may follow then. */
  public boolean isFinished() {
    return round instanceof TransferRound.Finished;
  }

  TransferRound round() {
    return round;
  }

  /** The speed of the running fetch; 0 without one. */
  long bytesPerSecond() {
    long millis = host.node().nowMillis() - fetchingSinceMillis;
    return round instanceof TransferRound.Fetching && millis > 0
        ? fetchedBytes * 1_000 / millis
        : 0;
  }

  /** The source's estimate of the bytes after the last stored page; -1 if unknown. */
  long bytesLeft() {
    return bytesLeft;
  }

  private RecordFetch.Listener listenerOf(long number) {
    return new RecordFetch.Listener() {
      @Override
      public void stored(Checkpoint.Stored page) {
        fetchedBytes += page.bytes();
        bytesLeft = page.bytesLeft();
        apply(round.onStored(number, page));
      }

      @Override
      public void failed(String why) {
        apply(round.onFailed(number, why));
      }
    };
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
      fetchingSinceMillis = host.node().nowMillis();
      fetchedBytes = 0;
      ReplicaCountRange range = request.ring().range(partition, host.node().id()).orElseThrow();
      var records =
          new RecordFetch.Request(
              partition, range, source, request.settings(), () -> ++lastRequest, replies);
      fetch = Optional.of(new RecordFetch(host, records, listenerOf(number)));
      fetch.get().begin(after);
    }

    @Override
    public void stopFetching() {
      fetch.ifPresent(RecordFetch::stop);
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
    public void publish(TransferProgress reached) {
      ports.publish(reached);
    }

    @Override
    public void compare(long number) {
      request
          .antiEntropy()
          .tell(new AntiEntropy.Compare(partition, ring.id(), number, comparisons));
    }

    @Override
    public void enrol() {
      request.enroller().accept(new Enrolments.EnrolGained(partition, ring.id(), enrolments));
    }

    /** The stamp of the joint stage is the lowest that the replica accepts from now on. */
    @Override
    public void fence(NodeId holder) {
      long deadline = host.deadline(request.settings().timeout());
      host.send(
          holder,
          new TransferProtocol.Fence(FENCE, partition, ring.stamp(partition), deadline, replies));
    }

    @Override
    public void await(Duration time) {
      host.startTimer("timer", time, () -> apply(round.onTimer()));
    }
  }
}
