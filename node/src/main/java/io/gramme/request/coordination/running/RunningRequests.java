package io.gramme.request.coordination.running;

import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.running.CoordinationProtocol.ForwardedWrite;
import io.gramme.request.coordination.running.CoordinationProtocol.WriteAnswered;
import io.gramme.request.coordination.write.CoordinatorChoice;
import io.gramme.request.coordination.write.WriteIdentities;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The requests that one node coordinates. It admits them up to a limit, gives each an actor, and
 * passes responses to it. It acts only through its ports, so {@link Coordinators} and the cluster
 * simulation run the same code. Not thread-safe.
 *
 * @param <A> the address of a request's actor
 */
public final class RunningRequests<A> {

  /**
   * The number of actors that wait for another request, because to start and to stop one takes
   * longer than many requests need. Each takes about two kilobytes.
   */
  private static final int MAX_IDLE = 512;

  /**
   * The clocks of the node.
   *
   * @param wallMillis the wall clock, for deadlines
   * @param nanos a clock that never goes back, for response times
   * @param identities gives each write its time
   */
  public record Clocks(LongSupplier wallMillis, LongSupplier nanos, WriteIdentities identities) {}

  /** A request's actor, its permit, and the measurement of its first response. */
  private record Running<A>(
      A actor, RequestLimiter.Permit permit, AdaptiveTimeout.Measurement measurement) {}

  private final CoordinationSettings settings;
  private final Clocks clocks;
  private final ClockGuard clockGuard;
  private final RequestActors<A> actors;
  private final RaisingWrites raising;
  private final NodeStats stats;
  private final RequestLimiter limiter;
  private final PeerByteBudget budget;
  private final AdaptiveTimeout readTimeout;

  /** Fast reads would hide that all disks are slow, and each write would then cause hints. */
  private final AdaptiveTimeout writeTimeout;

  private final Map<Long, Running<A>> running = new HashMap<>();

  /** The last actor that ended a request is the next to begin one. */
  private final Deque<A> idle = new ArrayDeque<>();

  private int requestsLimit;
  private volatile ReplicaRouter router;
  private long lastRequest;

  /** Present once the node stops. */
  private Optional<Runnable> whenDrained = Optional.empty();

  /** No requests, on a node that reaches only itself. */
  public RunningRequests(
      CoordinationSettings settings,
      Coordinators.ChangeLimits limits,
      Clocks clocks,
      RequestActors<A> actors,
      Transport transport,
      Lateness lateness,
      NodeStats stats) {
    this.settings = settings;
    this.clocks = clocks;
    this.actors = actors;
    this.stats = stats;
    raising = new RaisingWrites(settings.writesFormat6(), clocks.nanos(), actors::submit);
    clockGuard = new ClockGuard(clocks.identities().clock().time());
    requestsLimit = limits.requestsInFlightLimit();
    limiter = new RequestLimiter(requestsLimit, limits.bytesInFlightLimit());
    budget = new PeerByteBudget(settings.bytesToPeersLimit(), clocks.wallMillis());
    readTimeout = new AdaptiveTimeout(settings.replicaTimeout(), clocks.nanos());
    writeTimeout = new AdaptiveTimeout(settings.replicaTimeout(), clocks.nanos());
    // The actors may have restarted, after they announced a stop.
    lateness.onStarted(settings.self());
    Reach alone = Reach.of(Set.of(settings.self()));
    router =
        new ReplicaRouter(settings, alone, transport, budget, stats, lateness, new HedgeBudget());
  }

  public void onRead(Coordinators.Read read) {
    Optional<RequestLimiter.Permit> permit = limiter.admit();
    if (permit.isEmpty()) {
      read.callback().accept(new ReadOutcome.Refused(overloaded()));
      return;
    }
    Consumer<ReadOutcome> callback = clockGuard.guarding(read.callback());
    ReadPlan plan = withAgeOfToken(read.plan()).within(router.reach().reachable());
    var request =
        new AdmittedRequest(
            ++lastRequest,
            timeoutsOfClient(read.timeout()),
            permit.get(),
            router,
            read.trace(),
            read.startNanos());
    begin(request, readTimeout.begin(), host -> new ReadCoordinator(host, request, plan, callback));
  }

  private ReadPlan withAgeOfToken(ReadPlan plan) {
    if (plan.awaited().isNone()) return plan;
    return plan.withReapingBefore(clockGuard.reapableBeforeMillis(settings.tombstoneGrace()));
  }

  public void onWrite(Coordinators.Write write) {
    Optional<Refusal> wrongTime =
        clockGuard.rejects(write.plan().payload())
            ? Optional.of(ClockGuard.DISPUTED)
            : clocks.identities().refusal(write.plan(), write.queued());
    boolean isRaised = write.plan().identity().isRaised();
    if (wrongTime.isPresent() || isRaised && !settings.writesFormat6().getAsBoolean()) {
      Refusal why = isRaised ? new Refusal.OutcomeUnknown() : wrongTime.orElseThrow();
      write.callback().accept(new WriteOutcome.Refused(why));
      return;
    }
    Reach reach = router.reachFor(Work.WRITE);
    WritePlan plan = clocks.identities().identify(write.plan()).within(reach.reachable());
    NodeId self = settings.self();
    List<NodeId> candidates =
        CoordinatorChoice.candidates(plan, self, write.fastest(), write.sameZone(), reach);
    if (write.trace().isOn() && !candidates.isEmpty()) {
      NodeId first = candidates.get(0);
      String reason =
          CoordinatorChoice.reason(plan, self, write.fastest(), write.sameZone(), reach, first);
      write.trace().note("chose", first, "to coordinate: " + reason);
    }
    admit(
        plan,
        candidates,
        RequestTimeouts.ofClient(write.timeout(), replicaTimeoutOf(plan), nowMillis()),
        write.trace(),
        raising.callbackOf(write, plan),
        write.startNanos());
  }

  /**
   * Coordinates the write on this node or rejects it: a write is never forwarded twice. A fallback
   * coordinates even if it can reach a primary that the sender cannot reach. The primary then
   * receives the version as any other replica does.
   */
  public void onForwardedWrite(ForwardedWrite write) {
    NodeId self = settings.self();
    Transport transport = router.transport();
    if (whenDrained.isPresent() || clockGuard.rejects(write.plan().payload())) {
      var refused =
          new WriteOutcome.Refused(
              whenDrained.isPresent()
                  ? new Refusal.NotReady(Refusal.STOPPING)
                  : ClockGuard.DISPUTED);
      transport.answer(write, new WriteAnswered(write.request(), self, refused));
      return;
    }
    admit(
        write.plan(),
        CoordinatorChoice.ofForwarded(write.plan(), self),
        RequestTimeouts.ofForwarded(
            write.deadlineMillis(), replicaTimeoutOf(write.plan()), nowMillis()),
        Trace.NONE,
        outcome -> transport.answer(write, new WriteAnswered(write.request(), self, outcome)),
        System.nanoTime());
  }

  public void onRun(Coordinators.Run run) {
    Optional<RequestLimiter.Permit> permit = permitFor(run.payloadBytes(), run.onRefused());
    if (permit.isEmpty()) return;
    var request =
        new AdmittedRequest(
            ++lastRequest,
            timeoutsOfClient(run.timeout()),
            permit.get(),
            router,
            run.trace(),
            run.startNanos());
    begin(
        request,
        readTimeout.none(),
        host ->
            run.coordinator()
                .apply(host, new RequestScope(request, () -> router, clocks.identities())));
  }

  /**
   * Rejects further forwarded writes, so that their origins ask the next candidate.
   *
   * @param drained runs when no request is left, perhaps again later
   */
  public void onStop(Runnable drained) {
    whenDrained = Optional.of(drained);
    if (running.isEmpty()) drained.run();
  }

  public void onReplied(VnodeProtocol.Reply reply) {
    // This message says nothing about the speed of a disk, so it ends no measurement.
    if (reply instanceof VnodeProtocol.VersionQueued) {
      Running<A> request = running.get(reply.request());
      if (request != null) actors.tell(request.actor(), new RequestEvent.Replied(reply));
      return;
    }
    router.lateness().onResponse(reply.from(), reply.request());
    deliver(reply.from(), reply.request(), new RequestEvent.Replied(reply));
  }

  public void onForwardAnswered(WriteAnswered answer) {
    deliver(answer.from(), answer.request(), new RequestEvent.ForwardAnswered(answer));
  }

  public void onEnded(long request) {
    Running<A> ended = running.remove(request);
    if (ended == null) return;
    if (idle.size() < MAX_IDLE) idle.push(ended.actor());
    else actors.stop(ended.actor());
    if (running.isEmpty()) whenDrained.ifPresent(Runnable::run);
  }

  /** An actor has stopped. If it failed, it has not released its permit. */
  public void onActorStopped(A actor) {
    for (var all = running.values().iterator(); all.hasNext(); ) {
      Running<A> request = all.next();
      if (!request.actor().equals(actor)) continue;
      request.permit().release();
      all.remove();
    }
  }

  /**
   * The process of a peer has ended, so it acknowledges nothing any more. The next one may run
   * already.
   */
  public void onPeerEnded(NodeId peer) {
    budget.removePeer(peer);
    router.lateness().onLost(peer);
    router.lateness().onStarted(peer);
  }

  /**
   * The reachable peers or their addresses changed.
   *
   * @param reach nodes that a request may ask, including this one
   */
  public void onPeersChanged(Reach reach, Transport transport) {
    Reach before = router.reach();

    router = router.with(reach, transport);
    for (NodeId node : before.reachable()) {
      if (!reach.contains(node)) router.lateness().onLost(node);
      if (reach.suspects(node)) tellAll(new RequestEvent.NodeSuspected(node));
      else if (!reach.contains(node)) tellAll(new RequestEvent.NodeLost(node));
    }
    for (NodeId node : before.suspected())
      if (!reach.contains(node) && !reach.suspects(node)) tellAll(new RequestEvent.NodeLost(node));
  }

  public void onChangeLimits(Coordinators.ChangeLimits limits) {
    requestsLimit = limits.requestsInFlightLimit();
    limiter.change(requestsLimit, limits.bytesInFlightLimit());
  }

  private void admit(
      WritePlan plan,
      List<NodeId> candidates,
      RequestTimeouts timeouts,
      Trace trace,
      Consumer<WriteOutcome> callback,
      long startNanos) {
    Optional<RequestLimiter.Permit> permit =
        permitFor(plan.payloadBytes(), why -> callback.accept(new WriteOutcome.Refused(why)));
    if (permit.isEmpty()) return;
    var request =
        new AdmittedRequest(++lastRequest, timeouts, permit.get(), router, trace, startNanos);
    begin(
        request,
        writeTimeout.begin(),
        host ->
            new WriteCoordinator(host, request, plan, candidates, clocks.identities(), callback));
  }

  /** Admits a request that holds a value, or reports the limit that it exceeds. */
  private Optional<RequestLimiter.Permit> permitFor(long bytes, Consumer<Refusal> onRefused) {
    Optional<RequestLimiter.Permit> permit = limiter.admit();
    if (permit.isEmpty()) {
      onRefused.accept(overloaded());
      return permit;
    }
    if (permit.get().hold(bytes)) return permit;
    permit.get().release();
    stats.count(Metric.REQUESTS_OVERLOADED);
    onRefused.accept(limiter.bytesLimitReached());
    return Optional.empty();
  }

  private void begin(
      AdmittedRequest request,
      AdaptiveTimeout.Measurement measurement,
      Function<RequestHost, Coordinator> coordinator) {
    router.hedges().onRequest();
    A actor = idle.isEmpty() ? actors.start() : idle.pop();
    running.put(request.number(), new Running<>(actor, request.permit(), measurement));
    actors.tell(actor, new RequestEvent.Begin(request.number(), coordinator));
  }

  private void deliver(NodeId from, long number, RequestEvent response) {
    budget.release(from, number);
    Running<A> request = running.get(RequestScope.requestOf(number));
    if (request == null) return;
    if (RequestScope.phaseOf(number) == 0) request.measurement().stop();
    actors.tell(request.actor(), response);
  }

  private void tellAll(RequestEvent event) {
    running.values().forEach(request -> actors.tell(request.actor(), event));
  }

  private Refusal overloaded() {
    stats.count(Metric.REQUESTS_OVERLOADED);
    return new Refusal.Overloaded(
        "request limit reached: "
            + requestsLimit
            + " in flight on this node. Retry, or use another node");
  }

  /** Synced replicas store a version at the same time; others do so after the coordinator. */
  private Duration replicaTimeoutOf(WritePlan plan) {
    return writeTimeout.covering(plan.durabilityOfCoordinator() == Durability.SYNC ? 1 : 2);
  }

  private RequestTimeouts timeoutsOfClient(Duration timeout) {
    return RequestTimeouts.ofClient(timeout, readTimeout.current(), nowMillis());
  }

  private long nowMillis() {
    return clocks.wallMillis().getAsLong();
  }
}
