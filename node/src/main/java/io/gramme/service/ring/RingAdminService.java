package io.gramme.service.ring;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.MemberSupport;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.cluster.ringstate.RingProtocol;
import io.gramme.cluster.ringstate.RingSnapshot;
import io.gramme.cluster.ringstate.SeedClient;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.config.NodeSettings.NewRingSettings;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanProblem;
import io.gramme.documents.Confirmation;
import io.gramme.documents.Plan;
import io.gramme.documents.RingCommitted;
import io.gramme.documents.RingExchange;
import io.gramme.documents.TransferStatus;
import io.gramme.documents.overview.Installation;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import io.gramme.service.status.RingReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;

/** Forwards an operator's commands to the ring keeper of this node and to nodes without a ring. */
public final class RingAdminService implements RingAdmin {

  static final String NEXT = "next, on any member: plan, then commit";

  private static final String PRICE =
      ". If the old node is down at the commit, the writes that only its disk has are lost";

  private static final String ROTATE =
      ". The old disk can keep the ring key. If others can get it, then run: "
          + Installation.PROGRAM
          + " secure rotate";

  /** Shorter than the time that the creator of a ring waits for a response. */
  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(1);

  /** Shorter than the time that a command waits for a response. */
  private static final Duration VOTES_TIMEOUT = Duration.ofSeconds(8);

  private static final Duration ASK_EVERY = Duration.ofMillis(200);

  /**
   * The collaborators of the service.
   *
   * @param self the descriptor of this node
   * @param newRing the partitions and replicas of a ring that this node creates
   * @param view holds the current ring
   * @param keeper ref of the ring keeper
   * @param client for nodes without a ring
   * @param seeds the client with which this node joins a ring
   * @param transfers of this node
   * @param created reports that the ring is new; completes when the node has its empty catalogs
   * @param withoutVote asks the members for the partitions in which they do not vote
   * @param rejoin for this node after it has left
   * @param scheduler of the actor system
   */
  public record Dependencies(
      NodeDescriptor self,
      NewRingSettings newRing,
      NodeView view,
      ActorRef<RingProtocol.Command> keeper,
      NewNodeClient client,
      SeedClient seeds,
      TransferControl transfers,
      Supplier<CompletionStage<?>> created,
      Supplier<CompletionStage<Map<NodeId, Set<Integer>>>> withoutVote,
      Rejoin rejoin,
      Scheduler scheduler) {}

  private final Dependencies dependencies;
  private final RingKeeperClient keeper;
  private final RingCreator creator;
  private final RingJoiner joiner;

  public RingAdminService(Dependencies dependencies) {
    this.dependencies = dependencies;
    this.keeper = new RingKeeperClient(dependencies.keeper(), dependencies.scheduler());
    this.joiner =
        new RingJoiner(
            dependencies.self(),
            dependencies.view(),
            keeper,
            dependencies.seeds(),
            dependencies.rejoin());
    this.creator =
        new RingCreator(
            dependencies.self().id(),
            dependencies.newRing().partitions(),
            dependencies.newRing().replicas(),
            keeper,
            dependencies.client());
  }

  @Override
  public CompletionStage<AdminResult> createRing(List<Endpoint> members) {
    return creator
        .createRing(members)
        .thenApply(result -> {
          if (result instanceof AdminResult.Done)
            dependencies.view().tls().ifPresent(NodeTls::onRingCreated);
          return result;
        })
        .thenCompose(this::opened)
        .thenCompose(result -> voting(result, members.size()));
  }

  /** Waits until the members of a new ring vote, so that the next condition needs no wait. */
  private CompletionStage<AdminResult> voting(AdminResult result, int members) {
    if (!(result instanceof AdminResult.Done)) return done(result);
    var answer = new CompletableFuture<AdminResult>();
    answer.completeOnTimeout(result, VOTES_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    askForVotes(members, answer, result);
    return answer;
  }

  private void askForVotes(int members, CompletableFuture<AdminResult> answer, AdminResult result) {
    if (answer.isDone()) return;
    dependencies
        .withoutVote()
        .get()
        .thenAccept(all -> {
          if (all.values().stream().filter(Set::isEmpty).count() >= members)
            answer.complete(result);
          else
            CompletableFuture.delayedExecutor(ASK_EVERY.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> askForVotes(members, answer, result));
        });
  }

  /** Waits until the node of a new ring serves, so that the next command is not rejected. */
  private CompletionStage<AdminResult> opened(AdminResult result) {
    if (!(result instanceof AdminResult.Done)) return done(result);
    return dependencies
        .created()
        .get()
        .thenApply(complete -> result)
        .toCompletableFuture()
        .completeOnTimeout(result, OPEN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public CompletionStage<AdminResult> join(Endpoint seed) {
    return joiner.join(seed);
  }

  @Override
  public CompletionStage<AdminResult> stage(MembershipRequest request) {
    if (request instanceof MembershipRequest.Join join)
      return admit(join.by(), descriptor -> new Change.Join(descriptor.member()));
    if (request instanceof MembershipRequest.Replace replace)
      return admit(
          replace.by(), descriptor -> new Change.Replace(replace.node(), descriptor.member()));
    Change change = changeOf(request);
    return keeper
        .order((deadline, replyTo) -> new RingProtocol.Stage(change, deadline, replyTo))
        .thenCompose(reply -> withRisk(change, reply.result(staged -> staged("", change))));
  }

  private static Change changeOf(MembershipRequest request) {
    if (request instanceof MembershipRequest.Leave leave) return new Change.Leave(leave.node());
    if (request instanceof MembershipRequest.ForceRemove remove)
      return new Change.ForceRemove(remove.node());
    if (request instanceof MembershipRequest.Capacity capacity)
      return new Change.Capacity(capacity.node(), capacity.capacity());
    if (request instanceof MembershipRequest.Zone zone)
      return new Change.Zone(zone.node(), zone.zone());
    throw new IllegalStateException("a request that needs the address of a new node: " + request);
  }

  /** Reads the descriptor of a new node and stages its change. */
  private CompletionStage<AdminResult> admit(Endpoint at, Function<NodeDescriptor, Change> change) {
    return creator
        .meet(at)
        .thenCompose(contact -> {
          Optional<String> problem =
              RingCreationCheck.problem(contact, dependencies.view().writesFormat6());
          if (problem.isPresent()) return done(AdminResult.refused(problem.get()));
          NodeDescriptor newNode = contact.node().orElseThrow().descriptor();
          var support = MemberSupport.of(newNode, contact.node().orElseThrow().formats());
          return stageNewNode(change.apply(newNode), newNode, support);
        });
  }

  private CompletionStage<AdminResult> stageNewNode(
      Change change, NodeDescriptor newNode, MemberSupport support) {
    return keeper
        .order((deadline, replyTo) ->
            new RingProtocol.StageNewcomer(change, newNode, support, deadline, replyTo))
        .thenCompose(reply -> withRisk(change, reply.result(staged -> staged("", change))));
  }

  /** A removal that harms consistent types or change feeds says so before its confirmation. */
  private CompletionStage<AdminResult> withRisk(Change change, AdminResult result) {
    boolean hasRisk =
        canLoseNode(change) && catalog().hasConsistentTypes()
            || (canLoseNode(change) || change instanceof Change.Leave) && catalog().hasFeeds();
    if (!(result instanceof AdminResult.Done) || !hasRisk) return done(result);
    return keeper
        .ask(RingProtocol.GetPlan::new)
        .thenCombineAsync(
            checks(),
            (reply, checks) ->
                reply
                    .outcome()
                    .filter(RingProtocol.Planned.class::isInstance)
                    .flatMap(outcome -> checks.riskOfRemoval(planOf(outcome)))
                    .<AdminResult>map(
                        risk -> new AdminResult.Done(staged("warning: " + risk + "; ", change)))
                    .orElse(result));
  }

  private static boolean canLoseNode(Change change) {
    return change instanceof Change.ForceRemove || change instanceof Change.Replace;
  }

  private Confirmation staged(String warning, Change change) {
    // A node that is down cannot delete its copy of the ring key.
    boolean leavesKey =
        canLoseNode(change)
            && dependencies.view().tls().flatMap(tls -> tls.certificates().signer()).isPresent();
    return new Confirmation(
        "%sstaged: %s; nothing moves yet; %s%s%s"
            .formatted(
                warning, change, NEXT, canLoseNode(change) ? PRICE : "", leavesKey ? ROTATE : ""));
  }

  @Override
  public CompletionStage<AdminResult> staged() {
    return done(new AdminResult.Done(new RingReport(dependencies.view()).staged()));
  }

  @Override
  public CompletionStage<AdminResult> clear() {
    return keeper
        .order(RingProtocol.Clear::new)
        .thenApply(reply -> reply.result(staged -> new Confirmation("nothing is staged any more")));
  }

  @Override
  public CompletionStage<AdminResult> plan() {
    return planned()
        .thenCombineAsync(
            checks(), (reply, checks) -> reply.result(outcome -> checks.document(planOf(outcome))));
  }

  private CompletionStage<RingKeeperClient.Reply> planned() {
    return new PlanRequest(keeper, dependencies.view(), dependencies.seeds()).ask();
  }

  private CompletionStage<PlanChecks> checks() {
    BucketCatalog catalog = catalog();
    CompletionStage<Map<NodeId, Set<Integer>>> withoutVote =
        catalog.hasConsistentTypes() || dependencies.view().writesFormat6()
            ? dependencies.withoutVote().get()
            : CompletableFuture.completedStage(withoutEnrolment());
    return withoutVote.thenApply(votes -> new PlanChecks(dependencies.view(), catalog, votes));
  }

  /** No replica needs a vote yet, so none lacks one. */
  private Map<NodeId, Set<Integer>> withoutEnrolment() {
    return dependencies.view().ring().map(Ring::participants).orElse(Set.of()).stream()
        .collect(Collectors.toMap(node -> node, node -> Set.of()));
  }

  private static MembershipPlan planOf(RingProtocol.Outcome planned) {
    return ((RingProtocol.Planned) planned).plan();
  }

  private BucketCatalog catalog() {
    return dependencies.view().catalog().orElse(BucketCatalog.EMPTY);
  }

  @Override
  public CompletionStage<AdminResult> commit(String plan, boolean force) {
    RingId id = new RingId(plan);
    if (force) return commit(id, true);
    return planned()
        .thenCombineAsync(
            checks(),
            (reply, checks) ->
                reply.outcome().map(outcome -> refusals(outcome, id, checks)).orElseGet(List::of))
        .thenCompose(reasons ->
            reasons.isEmpty() ? commit(id, false) : done(new AdminResult.Refused(reasons)));
  }

  /** Empty unless buckets have a problem with this plan. The keeper states all other reasons. */
  private static List<String> refusals(RingProtocol.Outcome outcome, RingId id, PlanChecks checks) {
    if (!(outcome instanceof RingProtocol.Planned planned) || !planned.plan().id().equals(id))
      return List.of();
    MembershipPlan plan = checks.checked(planned.plan());
    return plan.problems().equals(planned.plan().problems())
        ? List.of()
        : plan.problems().stream().map(PlanProblem::message).toList();
  }

  private CompletionStage<AdminResult> commit(RingId id, boolean force) {
    return keeper
        .order((deadline, replyTo) -> new RingProtocol.Commit(id, force, deadline, replyTo))
        .thenApply(
            reply -> reply.result(outcome -> committed((RingProtocol.RingAdopted) outcome, force)));
  }

  private RingCommitted committed(RingProtocol.RingAdopted now, boolean force) {
    String warning =
        force && catalog().hasConsistentTypes()
            ? "warning: "
                + Plan.CONSISTENT_TYPES
                + " lose their guarantee if --force has overridden an objection of plan; "
            : "";
    String next = "partitions begin to move; watch: " + Installation.PROGRAM + " transfers";
    return new RingCommitted(
        warning + "epoch " + now.epoch() + " is in force, and " + next,
        now.epoch(),
        now.ring().hex());
  }

  @Override
  public TransferStatus transfers() {
    return dependencies.transfers().status();
  }

  @Override
  public CompletionStage<AdminResult> pause() {
    return setPaused(
        true, "this node fetches no partitions until you run: " + Installation.PROGRAM + " resume");
  }

  @Override
  public CompletionStage<AdminResult> resume() {
    return setPaused(false, "this node fetches its new partitions again");
  }

  private CompletionStage<AdminResult> setPaused(boolean isPaused, String message) {
    return dependencies
        .transfers()
        .pause(isPaused)
        .thenApply(isDone ->
            isDone
                ? AdminResult.done(message)
                : new AdminResult.NoAnswer("the transfer service of this node"));
  }

  @Override
  public CompletionStage<AdminResult> ringSnapshot() {
    // A member that meets this process as a seed would take it for the node with its id.
    MembershipStatus status = dependencies.view().membershipStatus();
    if (status.isRejected())
      return CompletableFuture.completedStage(AdminResult.refused(status.message()));
    return keeper
        .ask(RingProtocol.GetRingSnapshot::new)
        .thenApply(reply ->
            reply.result(outcome ->
                RingSnapshot.of(((RingProtocol.SnapshotRead) outcome).snapshot()).document()));
  }

  @Override
  public CompletionStage<AdminResult> accept(RingExchange request) {
    Optional<byte[]> snapshot = request.snapshot();
    if (snapshot.isPresent()) {
      return keeper
          .ask(replyTo -> new RingProtocol.Adopt(snapshot.get(), replyTo))
          .thenApply(
              reply -> reply.result(taken -> new Confirmation("this node has accepted the ring")))
          // Only the node that creates a ring sends a charter.
          .thenCompose(this::opened);
    }
    Optional<NodeDescriptor> newNode = request.newcomer().flatMap(NodeDescriptor::of);
    if (newNode.isEmpty())
      throw new IllegalArgumentException("the request has no charter and no newcomer");
    NodeDescriptor descriptor = newNode.get();
    Optional<String> old = request.replaces();
    if (!old.map(NodeId::isValid).orElse(true))
      throw new IllegalArgumentException("\"replaces\" is not a node id");
    Change change =
        old.isEmpty()
            ? new Change.Join(descriptor.member())
            : new Change.Replace(new NodeId(old.get()), descriptor.member());
    // The request does not show the version of the new node, or whether it accepts TLS.
    return Endpoint.isValid(descriptor.http())
        ? admit(new Endpoint(descriptor.http()), met -> change)
        : stageNewNode(change, descriptor, MemberSupport.EMPTY);
  }

  private static CompletionStage<AdminResult> done(AdminResult result) {
    return CompletableFuture.completedStage(result);
  }
}
