package io.gramme.service.query;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.index.Query;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.FailedRequests;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.NodeView;
import io.gramme.service.query.QueryCoordinator.CancelPage;
import io.gramme.service.query.QueryCoordinator.CreatePage;
import io.gramme.service.query.QueryPlan.Standing;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Admits and plans each page, and sends it to the {@link QueryCoordinator}. */
public final class CoordinatedQueries implements Queries {

  /** The maximum number of pages in progress. Further requests are rejected. */
  static final int MAX_PAGES = 64;

  /** The coordinator responds by the deadline. The page is lost if this time has passed as well. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final NodeId self;
  private final NodeView view;
  private final ActorRef<QueryCoordinator.Command> coordinator;
  private final ActorRef<Admission.Command> admission;
  private final Scheduler scheduler;
  private final FailedRequests failed;
  private final Semaphore room = new Semaphore(MAX_PAGES);

  /** The random start keeps late responses to an earlier start of this node from matching. */
  private final AtomicInteger numbers = new AtomicInteger(ThreadLocalRandom.current().nextInt());

  public CoordinatedQueries(
      NodeId self,
      NodeView view,
      ActorRef<QueryCoordinator.Command> coordinator,
      ActorRef<Admission.Command> admission,
      Scheduler scheduler,
      FailedRequests failed) {
    this.self = self;
    this.view = view;
    this.coordinator = coordinator;
    this.admission = admission;
    this.scheduler = scheduler;
    this.failed = failed;
  }

  @Override
  public CompletionStage<Outcome> page(PageRequest request) {
    Caller caller = new Caller(new CompletableFuture<>());
    if (request.turn() == Turn.FIRST) start(request, caller);
    else startWithSlice(request, caller);
    return caller.page;
  }

  private void startWithSlice(PageRequest request, Caller caller) {
    long startNanos = System.nanoTime();
    AskPattern.<Admission.Command, Admission.Answer>ask(
            admission,
            replyTo -> new Admission.Ask(WorkKind.LISTING, 1, request.timeout(), replyTo),
            request.timeout(),
            scheduler)
        .whenComplete((answer, failure) -> {
          Duration left = request.timeout().minusNanos(System.nanoTime() - startNanos);
          if (failure != null || left.isNegative()) caller.refuse(new Refusal.TimedOut());
          else if (answer instanceof Admission.Granted) start(request.withTimeout(left), caller);
          else caller.refuse(new Refusal.Overloaded("queries that wait for their turn"));
        });
  }

  private void start(PageRequest request, Caller caller) {
    if (caller.page.isCancelled()) return;
    Optional<QueryPlan> plan = plan(request.query());
    if (plan.isEmpty()) caller.refuse(new Refusal.NotReady(view.whyNotReady()));
    else if (room.tryAcquire()) run(request, plan.get(), caller);
    else caller.refuse(new Refusal.Overloaded("queries in progress"));
  }

  private void run(PageRequest request, QueryPlan plan, Caller caller) {
    int number = numbers.incrementAndGet();
    CompletableFuture<Outcome> ended =
        AskPattern.<QueryCoordinator.Command, Outcome>ask(
                coordinator,
                replyTo ->
                    new CreatePage(number, request, plan, () -> plan(request.query()), replyTo),
                request.timeout().plus(GRACE),
                scheduler)
            .exceptionally(lost -> new Refused(new Refusal.TimedOut()))
            .toCompletableFuture();
    // The room is free before the caller can request its next page.
    ended.whenComplete((outcome, cancelled) -> room.release()).thenAccept(caller::complete);
    caller.page.whenComplete((outcome, cancelled) -> {
      if (ended.cancel(false)) coordinator.tell(new CancelPage(number));
    });
  }

  private Optional<QueryPlan> plan(Query query) {
    Bucket bucket = query.bucket();
    Optional<Ring> ring = view.ring().filter(known -> view.membershipStatus().mayServe());
    Optional<BucketCatalog> catalog = view.catalog();
    Optional<BucketProperties> properties = catalog.flatMap(all -> all.of(bucket));
    if (ring.isEmpty() || properties.isEmpty()) return Optional.empty();
    Peers peers = view.peers();
    Set<NodeId> late = view.lateness().late(Lateness.Work.SCAN);
    RaisedReplicas raised = view.antiEntropy().raised();
    return Optional.of(
        new QueryPlan(
            ring.get(),
            properties.get(),
            self,
            node ->
                (node.equals(self) ? Standing.REACHABLE : standing(node, peers))
                    .orLate(late.contains(node)),
            catalog.get().mayHaveNewReplicas(bucket, view.nowMillis()),
            FilledReplicas.count(BucketCatalog.Scope.of(bucket), catalog.get(), raised)));
  }

  private static Standing standing(NodeId node, Peers peers) {
    Peers.Peer peer = peers.byId().get(node);
    if (peer == null || !(peer.isReachable() || peer.isSuspected())) return Standing.UNREACHABLE;
    return peer.isReachable() ? Standing.REACHABLE : Standing.SUSPECTED;
  }

  /** The recipient of a page. It can cancel the future, which counts as no failure. */
  private final class Caller {

    private final CompletableFuture<Outcome> page;

    Caller(CompletableFuture<Outcome> page) {
      this.page = page;
    }

    void refuse(Refusal why) {
      complete(new Refused(why));
    }

    void complete(Outcome outcome) {
      if (page.isCancelled()) return;
      if (outcome instanceof Insufficient) failed.add(FailedRequests.Cause.QUORUM, "");
      if (outcome instanceof Refused refused)
        refused.why().cause().ifPresent(cause -> failed.add(cause, ""));
      page.complete(outcome);
    }
  }
}
