package io.gramme.request.coordination.running;

import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.Suspicions;
import io.gramme.config.NodeSettings;
import io.gramme.core.model.NodeId;
import io.gramme.replica.hints.HintBuffers;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.BatchProtocol;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.write.WriteIdentities;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The actor of the {@link RunningRequests} of a node. Peers respond to one well-known path. */
public final class Coordinators extends AbstractBehavior<Coordinators.Command> {

  /** The name under which peers find the actor. */
  public static final String PATH = "coordinators";

  private static final Duration HINT_GRACE = Duration.ofSeconds(60);

  /** The messages that the coordinators accept. */
  public sealed interface Command
      permits Read,
          Write,
          Run,
          PeersChanged,
          ChangeLimits,
          Stop,
          CoordinationProtocol.Stopping,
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
   * @param queued the time that the write has waited for earlier keys of its batch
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
      Duration queued,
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
      this(
          plan, fastest, Set.of(), timeout, Duration.ZERO, Trace.NONE, callback, System.nanoTime());
    }
  }

  /**
   * Runs a request of another protocol, with an actor and within the limits as a read or a write.
   *
   * @param payloadBytes size of the value that the request holds
   * @param coordinator creates the coordinator in the request's actor; it must end its scope
   * @param onRefused receives the limit that the request exceeds; it must not block
   * @param startNanos arrival of the request, as {@link System#nanoTime}
   */
  public record Run(
      Duration timeout,
      long payloadBytes,
      Trace trace,
      BiFunction<RequestHost, RequestScope, Coordinator> coordinator,
      Consumer<Refusal> onRefused,
      long startNanos)
      implements Command {

    /** A request that arrives now. */
    public Run(
        Duration timeout,
        long payloadBytes,
        Trace trace,
        BiFunction<RequestHost, RequestScope, Coordinator> coordinator,
        Consumer<Refusal> onRefused) {
      this(timeout, payloadBytes, trace, coordinator, onRefused, System.nanoTime());
    }
  }

  /** The reachable peers or their addresses changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /**
   * An operator changes the limits of all requests.
   *
   * @param requestsInFlightLimit maximum number of requests whose clients wait; as many more may
   *     wait for late replicas after the reply
   * @param bytesInFlightLimit maximum number of bytes of large values that all requests hold
   */
  public record ChangeLimits(int requestsInFlightLimit, long bytesInFlightLimit)
      implements Command {}

  /**
   * The node stops: it informs its peers, and completes the requests that it has accepted.
   *
   * @param drained completes when none is left
   */
  public record Stop(CompletableFuture<Void> drained) implements Command {}

  private record ReplicaReplied(VnodeProtocol.Reply reply) implements Command {}

  private record ReplicasReplied(BatchProtocol.ReplyBatch batch) implements Command {}

  private record ForwardAnswered(CoordinationProtocol.WriteAnswered answer) implements Command {}

  private record RequestEnded(long request) implements Command {}

  /** The actor of a request failed, or was not needed any more. */
  private record ActorStopped(ActorRef<RequestEvent> actor) implements Command {}

  /**
   * The parts of the node that the coordinators use.
   *
   * @param vnodes the local vnodes
   * @param hints the local hint buffers
   * @param rules limits of the local replicas
   * @param settings the timeouts, and the limits until an operator changes them
   * @param tombstoneGrace minimum age of a reaped version
   * @param hasFailingDisk whether writes to the disk of this node fail or hang now
   */
  public record Dependencies(
      ThisNode node,
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<HintProtocol.Command> hints,
      RecordRules rules,
      NodeSettings.Requests settings,
      Duration tombstoneGrace,
      BooleanSupplier hasFailingDisk,
      BooleanSupplier writesFormat6,
      Lateness lateness) {}

  private final Dependencies dependencies;
  private final ThisNode node;
  private final ActorRef<VnodeProtocol.Reply> replies;
  private final ActorRef<CoordinationProtocol.WriteAnswered> forwardAnswers;
  private final RunningRequests<ActorRef<RequestEvent>> requests;
  private Peers peers = Peers.NONE;

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(context -> new Coordinators(context, dependencies));
  }

  private Coordinators(ActorContext<Command> context, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    node = dependencies.node();
    replies = context.messageAdapter(VnodeProtocol.Reply.class, ReplicaReplied::new);
    // All adapters of an actor have the same ref, so batches for "replies" arrive here.
    context.messageAdapter(BatchProtocol.ReplyBatch.class, ReplicasReplied::new);
    forwardAnswers =
        context.messageAdapter(CoordinationProtocol.WriteAnswered.class, ForwardAnswered::new);
    NodeSettings.Requests settings = dependencies.settings();
    requests =
        new RunningRequests<>(
            new CoordinationSettings(
                node.id(),
                dependencies.rules(),
                settings.bytesToPeersLimit(),
                settings.digestAboveBytes(),
                settings.timeout(),
                settings.readRepairTimeout(),
                Suspicions.TIMEOUT,
                HINT_GRACE,
                dependencies.tombstoneGrace(),
                dependencies.hasFailingDisk(),
                dependencies.writesFormat6()),
            new ChangeLimits(settings.inFlightLimit(), settings.bytesInFlightLimit()),
            new RunningRequests.Clocks(node.wallMillis(), System::nanoTime, identities(node)),
            new Children(),
            transport(),
            dependencies.lateness(),
            node.stats());
  }

  /** A nonce need not be secret, so the node's secure source supplies only the seed. */
  private static WriteIdentities identities(ThisNode node) {
    SplittableRandom random = new SplittableRandom(node.randomness().getAsLong());
    return new WriteIdentities(
        node.clock(), node.wallMillis(), node.clockToleranceMillis(), random::nextLong);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(ReplicaReplied.class, this::onReplicaReplied)
        .onMessage(ReplicasReplied.class, this::onReplicasReplied)
        .onMessage(RequestEnded.class, this::onRequestEnded)
        .onMessage(Read.class, this::onRead)
        .onMessage(Write.class, this::onWrite)
        .onMessage(Run.class, this::onRun)
        .onMessage(CoordinationProtocol.ForwardedWrite.class, this::onForwardedWrite)
        .onMessage(ForwardAnswered.class, this::onForwardAnswered)
        .onMessage(ActorStopped.class, this::onActorStopped)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(ChangeLimits.class, this::onChangeLimits)
        .onMessage(Stop.class, this::onStop)
        .onMessage(CoordinationProtocol.Stopping.class, this::onStopping)
        .build();
  }

  private Behavior<Command> onReplicaReplied(ReplicaReplied message) {
    requests.onReplied(message.reply());
    return this;
  }

  private Behavior<Command> onReplicasReplied(ReplicasReplied message) {
    message.batch().replies().forEach(requests::onReplied);
    return this;
  }

  private Behavior<Command> onRequestEnded(RequestEnded message) {
    requests.onEnded(message.request());
    return this;
  }

  private Behavior<Command> onRead(Read message) {
    requests.onRead(message);
    return this;
  }

  private Behavior<Command> onWrite(Write message) {
    requests.onWrite(message);
    return this;
  }

  private Behavior<Command> onRun(Run message) {
    requests.onRun(message);
    return this;
  }

  private Behavior<Command> onForwardedWrite(CoordinationProtocol.ForwardedWrite message) {
    requests.onForwardedWrite(message);
    return this;
  }

  private Behavior<Command> onForwardAnswered(ForwardAnswered message) {
    requests.onForwardAnswered(message.answer());
    return this;
  }

  private Behavior<Command> onActorStopped(ActorStopped message) {
    requests.onActorStopped(message.actor());
    return this;
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    for (Peers.Peer former : peers.byId().values()) {
      String address = message.peers().peer(former.id()).map(Peers.Peer::address).orElse("");
      if (!address.equals(former.address())) requests.onPeerEnded(former.id());
    }
    peers = message.peers();
    Set<NodeId> reachable = new HashSet<>(peers.reachable());
    reachable.add(node.id());
    requests.onPeersChanged(new Reach(reachable, peers.suspected()), transport());
    dependencies.lateness().retain(id -> id.equals(node.id()) || peers.peer(id).isPresent());
    return this;
  }

  private Behavior<Command> onChangeLimits(ChangeLimits message) {
    requests.onChangeLimits(message);
    return this;
  }

  private Behavior<Command> onStop(Stop message) {
    NodeRefs<Command> others = NodeRefs.ofPeers(PATH, getContext().getSystem());
    for (NodeId peer : peers.reachable())
      others.on(peer, peers).tell(new CoordinationProtocol.Stopping(node.id()));
    dependencies.lateness().onStopping(node.id());
    requests.onStop(() -> message.drained().complete(null));
    return this;
  }

  private Behavior<Command> onStopping(CoordinationProtocol.Stopping message) {
    dependencies.lateness().onStopping(message.node());
    return this;
  }

  /** Finds all refs once per change of the peers, so that a request only reads maps. */
  private Transport transport() {
    ActorSystem<?> system = getContext().getSystem();
    Map<NodeId, Consumer<VnodeProtocol.Command>> vnodes = new HashMap<>();
    Map<NodeId, ActorRef<Bundle>> bundles = new HashMap<>();
    NodeRefs.of(Vnodes.PATH, system, node.id(), dependencies.vnodes())
        .all(peers)
        .forEach((id, ref) -> {
          vnodes.put(
              id,
              id.equals(node.id())
                  ? ref::tell
                  : BatchProtocol.batchingCommands(ref, getContext().getExecutionContext()));
          bundles.put(id, ref.unsafeUpcast());
        });
    return new ActorTransport(
        vnodes,
        bundles,
        NodeRefs.of(HintBuffers.PATH, system, node.id(), dependencies.hints()).all(peers),
        NodeRefs.<CoordinationProtocol.ForwardedWrite>ofPeers(PATH, system).all(peers),
        replies,
        system.ignoreRef(),
        forwardAnswers);
  }

  /** The actors of requests are children of this one. */
  private final class Children implements RequestActors<ActorRef<RequestEvent>> {

    private final ActorRef<Command> self = getContext().getSelf();

    @Override
    public void submit(Write write) {
      self.tell(write);
    }

    @Override
    public ActorRef<RequestEvent> start() {
      ActorRef<RequestEvent> actor =
          getContext().spawnAnonymous(RequestActor.create(it -> self.tell(new RequestEnded(it))));
      getContext().watchWith(actor, new ActorStopped(actor));
      return actor;
    }

    @Override
    public void tell(ActorRef<RequestEvent> actor, RequestEvent event) {
      actor.tell(event);
    }

    @Override
    public void stop(ActorRef<RequestEvent> actor) {
      getContext().stop(actor);
    }
  }
}
