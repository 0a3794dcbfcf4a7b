package io.gramme.coordination;

import io.gramme.hints.HintBuffers;
import io.gramme.hints.HintProtocol;
import io.gramme.liveness.PeerMonitor;
import io.gramme.liveness.Peers;
import io.gramme.model.NodeId;
import io.gramme.stats.Metric;
import io.gramme.stats.NodeStats;
import io.gramme.vnode.BatchProtocol;
import io.gramme.vnode.RecordRules;
import io.gramme.vnode.VnodeProtocol;
import io.gramme.vnode.Vnodes;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Gives each request an actor, up to a limit, and passes the responses of other nodes to it. Peers
 * respond to one well-known path.
 */
public final class Coordinators extends AbstractBehavior<Coordinators.Command> {

  /** The name under which peers find the actor. */
  public static final String PATH = "coordinators";

  private static final long MIN_FORWARDED_MILLIS = 1_000;
  private static final long MAX_FORWARDED_MILLIS = 600_000;

  /** The replica timeout is at most this fraction of the time that the request has. */
  private static final int TIMEOUT_DIVISOR = 4;

  /** The messages that the coordinators accept. */
  public sealed interface Command
      permits Read,
          Write,
          PeersChanged,
          ChangeLimits,
          CoordinationProtocol.ForwardedWrite,
          ReplicaReplied,
          ReplicasReplied,
          ForwardAnswered,
          RequestEnded,
          ActorStopped {}

  /**
   * Reads a key for a client.
   *
   * @param trace receives the events of the request; {@link Trace#NONE} if the client requests no
   *     explanation
   * @param callback receives the outcome once, in the thread of an actor: it must not block
   * @param startNanos arrival of the request, as {@link System#nanoTime}
   */
  public record Read(
      ReadPlan plan, Duration timeout, Trace trace, Consumer<ReadOutcome> callback, long startNanos)
      implements Command {

    /** A read that arrives now. */
    public Read(ReadPlan plan, Duration timeout, Trace trace, Consumer<ReadOutcome> callback) {
      this(plan, timeout, trace, callback, System.nanoTime());
    }

    /** A read without an explanation. */
    public Read(ReadPlan plan, Duration timeout, Consumer<ReadOutcome> callback) {
      this(plan, timeout, Trace.NONE, callback);
    }
  }

  /**
   * Writes a key for a client.
   *
   * @param fastest name of the node that answered the client's last read first; may be empty
   * @param sameZone primaries in this node's zone; empty without zones
   * @param trace receives the events of the request; {@link Trace#NONE} if the client requests no
   *     explanation
   * @param callback receives the outcome once, in the thread of an actor: it must not block
   * @param startNanos arrival of the request, as {@link System#nanoTime}
   */
  public record Write(
      WritePlan plan,
      String fastest,
      Set<NodeId> sameZone,
      Duration timeout,
      Trace trace,
      Consumer<WriteOutcome> callback,
      long startNanos)
      implements Command {

    public Write {
      sameZone = Set.copyOf(sameZone);
    }

    /** A write without zones and without an explanation. */
    public Write(
        WritePlan plan, String fastest, Duration timeout, Consumer<WriteOutcome> callback) {
      this(plan, fastest, Set.of(), timeout, Trace.NONE, callback, System.nanoTime());
    }
  }

  /** The reachable peers or their addresses changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /** An operator changes the limits of all requests, as in {@link Dependencies}. */
  public record ChangeLimits(int requestsInFlightLimit, long bytesInFlightLimit)
      implements Command {}

  private record ReplicaReplied(VnodeProtocol.Reply reply) implements Command {}

  private record ReplicasReplied(BatchProtocol.ReplyBatch batch) implements Command {}

  private record ForwardAnswered(CoordinationProtocol.WriteAnswered answer) implements Command {}

  private record RequestEnded(long request) implements Command {}

  /** The actor of a request failed, or was not needed any more. */
  private record ActorStopped(ActorRef<?> actor) implements Command {}

  /**
   * The parts of the node that the coordinators use.
   *
   * @param vnodes the local vnodes
   * @param hints the local hint buffers
   * @param rules limits of the local replicas
   * @param requestsInFlightLimit maximum number of requests whose clients wait; as many more may
   *     wait for late replicas after the reply
   * @param bytesInFlightLimit maximum number of bytes of large values that all requests hold
   * @param bytesToPeersLimit maximum number of bytes of large values that peers have not
   *     acknowledged
   * @param timeout shortest time after which a coordinator asks the next node
   * @param digestAboveBytes size above which all replicas but one may return a digest of a value
   * @param readRepairTimeout time for which a read waits for late answers after its reply
   * @param wallMillis the wall clock, for deadlines
   */
  public record Dependencies(
      NodeId self,
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<HintProtocol.Command> hints,
      RecordRules rules,
      int requestsInFlightLimit,
      long bytesInFlightLimit,
      long bytesToPeersLimit,
      Duration timeout,
      long digestAboveBytes,
      Duration readRepairTimeout,
      LongSupplier wallMillis,
      NodeStats stats) {}

  /** A request's actor, its permit, and the measurement of its first response. */
  private record Running<T>(
      ActorRef<T> actor, RequestLimiter.Permit permit, AdaptiveTimeout.Measurement measurement) {

    /** Sends a response to the actor. */
    void deliver(T answer) {
      measurement.stop();
      actor.tell(answer);
    }

    /** Releases the permit if it belongs to a stopped actor. Returns whether it does. */
    boolean hasStopped(ActorRef<?> stopped) {
      boolean hasStopped = actor.equals(stopped);
      if (hasStopped) permit.release();
      return hasStopped;
    }
  }

  private final Dependencies dependencies;
  private final RequestLimiter limiter;
  private final PeerByteBudget budget;
  private final AdaptiveTimeout adaptiveTimeout;
  private final RequestActors<ReadCoordinator.Command> readers;
  private final RequestActors<WriteCoordinator.Command> writers;
  private final Map<Long, Running<ReadCoordinator.Command>> reads = new HashMap<>();
  private final Map<Long, Running<WriteCoordinator.Command>> writes = new HashMap<>();
  private final ActorRef<VnodeProtocol.Reply> replies;
  private final ActorRef<CoordinationProtocol.WriteAnswered> forwardAnswers;
  private Peers peers = Peers.NONE;
  private ReplicaRouter router;
  private long lastRequest;

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(context -> new Coordinators(context, dependencies));
  }

  private Coordinators(ActorContext<Command> context, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    limiter =
        new RequestLimiter(dependencies.requestsInFlightLimit(), dependencies.bytesInFlightLimit());
    budget = new PeerByteBudget(dependencies.bytesToPeersLimit(), dependencies.wallMillis());
    adaptiveTimeout = new AdaptiveTimeout(dependencies.timeout(), System::nanoTime);
    replies = context.messageAdapter(VnodeProtocol.Reply.class, ReplicaReplied::new);
    // All adapters of an actor have the same ref, so batches for "replies" arrive here.
    context.messageAdapter(BatchProtocol.ReplyBatch.class, ReplicasReplied::new);
    forwardAnswers =
        context.messageAdapter(CoordinationProtocol.WriteAnswered.class, ForwardAnswered::new);
    router = router(Peers.NONE);
    LongConsumer ended = request -> context.getSelf().tell(new RequestEnded(request));
    readers = actors(() -> ReadCoordinator.create(ended));
    writers = actors(() -> WriteCoordinator.create(ended));
  }

  private <T> RequestActors<T> actors(Supplier<Behavior<T>> behavior) {
    return new RequestActors<>(
        () -> {
          ActorRef<T> actor = getContext().spawnAnonymous(behavior.get());
          getContext().watchWith(actor, new ActorStopped(actor));
          return actor;
        },
        getContext()::stop);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(ReplicaReplied.class, this::onReplicaReplied)
        .onMessage(ReplicasReplied.class, this::onReplicasReplied)
        .onMessage(RequestEnded.class, this::onRequestEnded)
        .onMessage(Read.class, this::onRead)
        .onMessage(Write.class, this::onWrite)
        .onMessage(CoordinationProtocol.ForwardedWrite.class, this::onForwardedWrite)
        .onMessage(ForwardAnswered.class, this::onForwardAnswered)
        .onMessage(ActorStopped.class, this::onActorStopped)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(ChangeLimits.class, this::onChangeLimits)
        .build();
  }

  private Behavior<Command> onChangeLimits(ChangeLimits message) {
    limiter.change(message.requestsInFlightLimit(), message.bytesInFlightLimit());
    return this;
  }

  private Behavior<Command> onReplicaReplied(ReplicaReplied message) {
    deliver(message.reply());
    return this;
  }

  private Behavior<Command> onReplicasReplied(ReplicasReplied message) {
    message.batch().replies().forEach(this::deliver);
    return this;
  }

  private void deliver(VnodeProtocol.Reply reply) {
    long request = reply.request();
    budget.release(reply.from(), request);
    var read = reads.get(request);
    if (read != null) read.deliver(new ReadCoordinator.Replied(reply));
    var write = writes.get(request);
    if (write != null) write.deliver(new WriteCoordinator.Replied(reply));
  }

  private Behavior<Command> onRequestEnded(RequestEnded message) {
    var read = reads.remove(message.request());
    if (read != null) readers.ended(read.actor());
    var write = writes.remove(message.request());
    if (write != null) writers.ended(write.actor());
    return this;
  }

  /** A failed actor has not released its permit. */
  private Behavior<Command> onActorStopped(ActorStopped message) {
    reads.values().removeIf(it -> it.hasStopped(message.actor()));
    writes.values().removeIf(it -> it.hasStopped(message.actor()));
    return this;
  }

  private Behavior<Command> onRead(Read read) {
    Optional<RequestLimiter.Permit> permit = limiter.admit();
    if (permit.isEmpty()) {
      read.callback().accept(new ReadOutcome.Refused(overloaded()));
      return this;
    }
    long request = ++lastRequest;
    var coordinator = readers.next();
    reads.put(request, new Running<>(coordinator, permit.get(), adaptiveTimeout.begin()));
    coordinator.tell(
        new ReadCoordinator.Begin(
            new ReadCoordinator.Request(
                request,
                read.plan().within(router.reach().reachable()),
                deadlineAfter(read.timeout()),
                timeouts(read.timeout()),
                permit.get(),
                read.trace(),
                read.callback(),
                read.startNanos()),
            router));
    return this;
  }

  private Behavior<Command> onWrite(Write write) {
    WritePlan plan = write.plan().within(router.reach().reachable());
    List<NodeId> candidates =
        CoordinatorChoice.candidates(
            plan, dependencies.self(), write.fastest(), write.sameZone(), router.reach());
    if (write.trace().isOn() && !candidates.isEmpty())
      write
          .trace()
          .note(
              "chose",
              candidates.get(0),
              "to coordinate: "
                  + CoordinatorChoice.reason(
                      plan,
                      dependencies.self(),
                      write.fastest(),
                      write.sameZone(),
                      router.reach(),
                      candidates.get(0)));
    start(
        plan,
        candidates,
        deadlineAfter(write.timeout()),
        timeouts(write.timeout()),
        write.trace(),
        write.callback(),
        write.startNanos());
    return this;
  }

  /**
   * Coordinates the write on this node or rejects it: a write is never forwarded twice. A fallback
   * coordinates even if it can reach a primary that the sender cannot reach. The primary then
   * receives the version as any other replica does.
   */
  private Behavior<Command> onForwardedWrite(CoordinationProtocol.ForwardedWrite write) {
    start(
        write.plan(),
        write.plan().names(dependencies.self()) ? List.of(dependencies.self()) : List.of(),
        write.deadlineMillis(),
        timeouts(timeLeft(write.deadlineMillis())).forwarded(),
        Trace.NONE,
        outcome ->
            write
                .replyTo()
                .tell(
                    new CoordinationProtocol.WriteAnswered(
                        write.request(), dependencies.self(), outcome)),
        System.nanoTime());
    return this;
  }

  private Behavior<Command> onForwardAnswered(ForwardAnswered message) {
    budget.release(message.answer().from(), message.answer().request());
    var write = writes.get(message.answer().request());
    if (write != null) write.deliver(new WriteCoordinator.ForwardAnswered(message.answer()));
    return this;
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    for (Peers.Peer former : peers.byId().values()) {
      String address = message.peers().peer(former.id()).map(Peers.Peer::address).orElse("");
      if (!address.equals(former.address())) budget.removePeer(former.id());
    }
    peers = message.peers();
    Reach before = router.reach();
    router = router(message.peers());
    for (NodeId node : before.reachable()) {
      if (router.reach().suspects(node)) {
        reads.values().forEach(it -> it.actor().tell(new ReadCoordinator.NodeSuspected(node)));
        writes.values().forEach(it -> it.actor().tell(new WriteCoordinator.NodeSuspected(node)));
      } else if (!router.reach().contains(node)) {
        onLost(node);
      }
    }
    for (NodeId node : before.suspected())
      if (!router.reach().contains(node) && !router.reach().suspects(node)) onLost(node);
    return this;
  }

  private void onLost(NodeId node) {
    reads.values().forEach(it -> it.actor().tell(new ReadCoordinator.NodeLost(node)));
    writes.values().forEach(it -> it.actor().tell(new WriteCoordinator.NodeLost(node)));
  }

  private void start(
      WritePlan plan,
      List<NodeId> candidates,
      long deadlineMillis,
      RequestTimeouts timeouts,
      Trace trace,
      Consumer<WriteOutcome> callback,
      long startNanos) {
    Optional<RequestLimiter.Permit> permit = limiter.admit();
    if (permit.isEmpty()) {
      callback.accept(new WriteOutcome.Refused(overloaded()));
      return;
    }
    if (!permit.get().hold(plan.payloadBytes())) {
      permit.get().release();
      dependencies.stats().count(Metric.REQUESTS_OVERLOADED);
      callback.accept(new WriteOutcome.Refused(limiter.bytesLimitReached()));
      return;
    }
    long request = ++lastRequest;
    var coordinator = writers.next();
    writes.put(request, new Running<>(coordinator, permit.get(), adaptiveTimeout.begin()));
    coordinator.tell(
        new WriteCoordinator.Begin(
            new WriteCoordinator.Request(
                request,
                plan,
                candidates,
                deadlineMillis,
                timeouts,
                permit.get(),
                trace,
                callback,
                startNanos),
            router));
  }

  private Refusal overloaded() {
    dependencies.stats().count(Metric.REQUESTS_OVERLOADED);
    return new Refusal.Overloaded(
        "request limit reached: "
            + dependencies.requestsInFlightLimit()
            + " in flight on this node. Retry, or use another node");
  }

  private RequestTimeouts timeouts(Duration timeout) {
    Duration limit = Duration.ofMillis(timeout.toMillis() / TIMEOUT_DIVISOR);
    Duration adaptive = adaptiveTimeout.current();
    return new RequestTimeouts(timeout, limit.compareTo(adaptive) < 0 ? limit : adaptive);
  }

  private long deadlineAfter(Duration timeout) {
    return dependencies.wallMillis().getAsLong() + timeout.toMillis();
  }

  /**
   * The time until the deadline. The clocks of both nodes may differ, so it is limited: the sender
   * enforces its own deadline, and this node only has to release the request.
   */
  private Duration timeLeft(long deadlineMillis) {
    long millis = deadlineMillis - dependencies.wallMillis().getAsLong();
    return Duration.ofMillis(
        Math.max(MIN_FORWARDED_MILLIS, Math.min(millis, MAX_FORWARDED_MILLIS)));
  }

  private ReplicaRouter router(Peers peers) {
    Map<NodeId, ActorRef<VnodeProtocol.Command>> vnodes = new HashMap<>();
    Map<NodeId, ActorRef<HintProtocol.Command>> hints = new HashMap<>();
    Map<NodeId, ActorRef<CoordinationProtocol.ForwardedWrite>> coordinators = new HashMap<>();
    ActorSystem<?> system = getContext().getSystem();
    for (Peers.Peer peer : peers.byId().values()) {
      ActorRef<VnodeProtocol.Command> ref = PeerMonitor.ref(peer, Vnodes.PATH, system);
      vnodes.put(
          peer.id(), peer.acceptsBatches() ? BatchProtocol.batchingCommands(ref, system) : ref);
      hints.put(peer.id(), PeerMonitor.ref(peer, HintBuffers.PATH, system));
      coordinators.put(peer.id(), PeerMonitor.ref(peer, PATH, system));
    }
    vnodes.put(dependencies.self(), dependencies.vnodes());
    hints.put(dependencies.self(), dependencies.hints());
    Set<NodeId> reachable = new HashSet<>(peers.reachable());
    reachable.add(dependencies.self());
    return new ReplicaRouter(
        dependencies.self(),
        new Reach(reachable, peers.suspected()),
        vnodes,
        hints,
        coordinators,
        replies,
        forwardAnswers,
        dependencies.rules(),
        dependencies.digestAboveBytes(),
        dependencies.readRepairTimeout(),
        budget,
        dependencies.stats());
  }
}
