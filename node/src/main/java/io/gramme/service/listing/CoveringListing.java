package io.gramme.service.listing;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.FailedRequests;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListSmallBuckets;
import io.gramme.replica.vnode.protocol.VnodeProtocol.NamesListed;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.service.NodeView;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * Lists keys and buckets from one replica of each partition, in order. Each request to a replica
 * needs a slice from admission control.
 */
public final class CoveringListing implements Listing {

  /** Maximum number of pages in progress. Further requests are rejected. */
  static final int MAX_IN_FLIGHT = 16;

  /** After this time without a reply, the next replica is asked. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Stands for the buckets without properties of their own. */
  private static final Blob ANY_BUCKET = Blob.wrap(new byte[] {0});

  private final NodeView view;
  private final NodeRefs<VnodeProtocol.Command> vnodes;
  private final ActorRef<Admission.Command> admission;
  private final ActorSystem<?> system;
  private final FailedRequests failed;
  private final AtomicInteger inFlight = new AtomicInteger();

  /**
   * @param view holds the ring, the buckets and the peers
   * @param vnodes the vnodes of all nodes
   */
  public CoveringListing(
      NodeView view,
      NodeRefs<VnodeProtocol.Command> vnodes,
      ActorRef<Admission.Command> admission,
      ActorSystem<?> system,
      FailedRequests failed) {
    this.view = view;
    this.vnodes = vnodes;
    this.admission = admission;
    this.system = system;
    this.failed = failed;
  }

  @Override
  public CompletionStage<Outcome> page(Subject subject, Position from, int max, Duration timeout) {
    if (max < 1 || max > MAX_NAMES)
      throw new IllegalArgumentException(max + " names; a page has 1 to " + MAX_NAMES);
    Optional<Ring> ring = view.ring().filter(known -> view.membershipStatus().mayServe());
    Optional<BucketCatalog> catalog = view.catalog();
    if (ring.isEmpty() || catalog.isEmpty())
      return refused(new Refusal.NotReady(view.whyNotReady()));
    if (subject instanceof SmallBuckets && !view.writesFormat6())
      return CompletableFuture.completedStage(
          new Refused(new Refusal.NotReady("not every member can list small buckets")));
    Coverage coverage =
        Coverage.of(
                ring.get(),
                catalog.get(),
                subject,
                node -> isSelf(node) || view.peers().isReachable(node),
                node -> view.peers().isSuspected(node))
            .whileFilling(view.antiEntropy().raised(), subject);
    Optional<BiPredicate<Integer, Set<NodeId>>> quorum =
        quorums(subject, ring.get(), catalog.get()).map(it -> it::areMetBy);
    ListingRound round =
        new ListingRound(subject, from, max, ring.get().partitions(), coverage::sources, quorum);
    if (inFlight.incrementAndGet() > MAX_IN_FLIGHT) {
      inFlight.decrementAndGet();
      return refused(new Refusal.Overloaded("listings in progress"));
    }
    Run run = new Run(subject, ring.get(), round, System.nanoTime() + timeout.toNanos());
    run.page.whenComplete((outcome, failure) -> inFlight.decrementAndGet());
    run.advance()
        .whenComplete((outcome, failure) -> {
          if (failure == null) run.page.complete(outcome);
          else run.page.completeExceptionally(failure);
        });
    return run.page;
  }

  /** Empty if one replica of each partition suffices. */
  private Optional<TypeQuorums> quorums(Subject subject, Ring ring, BucketCatalog catalog) {
    if (subject instanceof Keys || subject instanceof BucketNames names && !names.needsQuorum())
      return Optional.empty();
    TypeQuorums quorums =
        TypeQuorums.of(ring, catalog, subject.type(), view.antiEntropy().raised());
    // After a change of n_val, the query that this list replaces compares all primaries.
    boolean needsAll =
        subject instanceof SmallBuckets && mayHaveNewReplicas(catalog, subject.type());
    return Optional.of(needsAll ? quorums.ofAllPrimaries() : quorums);
  }

  private boolean mayHaveNewReplicas(BucketCatalog catalog, String type) {
    Stream<Blob> withProperties =
        catalog.entries().keySet().stream()
            .filter(scope -> scope.type().equals(type) && !scope.isType())
            .map(BucketCatalog.Scope::bucket);
    return Stream.concat(Stream.of(ANY_BUCKET), withProperties)
        .anyMatch(name -> catalog.mayHaveNewReplicas(new Bucket(type, name), view.nowMillis()));
  }

  private boolean isSelf(NodeId node) {
    return view.self().filter(self -> self.id().equals(node)).isPresent();
  }

  /** The creation of one page. */
  private final class Run {
    private final Subject subject;
    private final Ring ring;
    private final ListingRound round;
    private final long deadlineNanos;

    /** Completed early if the caller cancels it. */
    private final CompletableFuture<Outcome> page = new CompletableFuture<>();

    Run(Subject subject, Ring ring, ListingRound round, long deadlineNanos) {
      this.ring = ring;
      this.subject = subject;
      this.round = round;
      this.deadlineNanos = deadlineNanos;
    }

    CompletionStage<Outcome> advance() {
      ListingRound.Step step = round.next();
      if (step instanceof ListingRound.Done done)
        return CompletableFuture.completedStage(done.page());
      Duration left = Duration.ofNanos(deadlineNanos - System.nanoTime());
      // A client that has left is no failure.
      if (page.isDone()) return page;
      if (left.toMillis() < 1) return refused(new Refusal.TimedOut());
      return admitted(left).thenCompose(answer -> onAdmitted(answer, (ListingRound.Ask) step));
    }

    /** No answer before the deadline counts as a full queue. */
    private CompletionStage<Admission.Answer> admitted(Duration left) {
      return AskPattern.<Admission.Command, Admission.Answer>ask(
              admission,
              replyTo -> new Admission.Ask(WorkKind.LISTING, 1, left, replyTo),
              left,
              system.scheduler())
          .handle((answer, failure) ->
              failure == null ? answer : new Admission.Refused(WorkKind.LISTING));
    }

    private CompletionStage<Outcome> onAdmitted(Admission.Answer answer, ListingRound.Ask step) {
      Duration left = Duration.ofNanos(deadlineNanos - System.nanoTime());
      if (left.toMillis() < 1) return refused(new Refusal.TimedOut());
      if (!(answer instanceof Admission.Granted))
        return refused(new Refusal.Overloaded("listings that wait for their turn"));
      return listNames(step, left.compareTo(TIMEOUT) < 0 ? left : TIMEOUT)
          .thenCompose(reply -> {
            if (reply.isPresent() && reply.get() instanceof NamesListed listed)
              round.onListed(listed.names(), listed.last(), listed.isEnd(), listed.isVerified());
            else round.onFailure();
            return advance();
          });
    }

    private CompletionStage<Optional<VnodeProtocol.Reply>> listNames(
        ListingRound.Ask step, Duration wait) {
      Optional<ActorRef<VnodeProtocol.Command>> ref = vnodes.find(step.node(), view.peers());
      if (ref.isEmpty()) return CompletableFuture.completedStage(Optional.empty());
      return AskPattern.<VnodeProtocol.Command, VnodeProtocol.Reply>ask(
              ref.get(),
              replyTo -> command(step, view.nowMillis() + wait.toMillis(), replyTo),
              wait,
              system.scheduler())
          .handle((reply, failure) -> Optional.ofNullable(reply));
    }

    private VnodeProtocol.Command command(
        ListingRound.Ask step, long deadlineMillis, ActorRef<VnodeProtocol.Reply> replyTo) {
      int partition = step.partition();
      String type = subject.type();
      if (subject instanceof SmallBuckets) {
        long stamp = ReplicaSet.of(ring, partition, 1).stamp();
        return new ListSmallBuckets(
            0, partition, stamp, type, step.after(), deadlineMillis, replyTo);
      }
      Blob bucket = subject instanceof Keys keys ? keys.bucket().name() : Blob.EMPTY;
      return new ListNames(
          0, partition, type, bucket, step.after(), step.limit(), deadlineMillis, replyTo);
    }
  }

  private CompletionStage<Outcome> refused(Refusal why) {
    why.cause().ifPresent(cause -> failed.add(cause, ""));
    return CompletableFuture.completedStage(new Refused(why));
  }
}
