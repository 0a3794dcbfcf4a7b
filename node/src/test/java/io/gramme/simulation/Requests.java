package io.gramme.simulation;

import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.request.consensus.ChangeKinds;
import io.gramme.request.consensus.ConsensusHost;
import io.gramme.request.consensus.ConsensusLimits;
import io.gramme.request.consensus.ConsensusPlan;
import io.gramme.request.consensus.ConsensusProtocol;
import io.gramme.request.consensus.ConsensusRequests;
import io.gramme.request.consensus.Decision;
import io.gramme.request.consensus.StoredVersions;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.running.CoordinationSettings;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.request.coordination.running.RequestActors;
import io.gramme.request.coordination.running.RequestEvent;
import io.gramme.request.coordination.running.RequestHost;
import io.gramme.request.coordination.running.RequestRunner;
import io.gramme.request.coordination.running.RunningRequests;
import io.gramme.request.coordination.write.WriteIdentities;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The mailboxes, timers and clocks of the real {@link RunningRequests} and {@link
 * ConsensusRequests} of a process.
 */
final class Requests implements ConsensusHost, RequestActors<Requests.Actor> {

  private static final long BYTES_LIMIT = 1L << 40;
  private static final Duration READ_REPAIR_TIMEOUT = Duration.ofMillis(500);
  private static final Duration HINT_GRACE = Duration.ofSeconds(4);

  /** The shortest time after which a coordinator asks the next node. */
  static final Duration REPLICA_TIMEOUT = Duration.ofMillis(300);

  final RunningRequests<Actor> running;
  final Coordination transport;

  private final NodeProcess process;
  private final World world;

  private final ConsensusRequests consensus;
  private final Lateness lateness;
  private Set<NodeId> reachable;

  Requests(NodeProcess process) {
    this.process = process;
    this.world = process.world;
    this.transport = new Coordination(process);
    this.reachable = Set.of(process.id());
    this.lateness =
        new Lateness(world.has(PlantedFault.LATENESS_IGNORED) ? () -> 0 : this::nanoTime);
    boolean areAllValuesLarge = world.random.chance(500);
    var identities =
        new WriteIdentities(
            clock(),
            this::wallMillis,
            Math.max(Scenario.CLOCK_TOLERANCE_MILLIS, world.scenario.clockDifferenceMillis()),
            this::random);
    this.running =
        new RunningRequests<>(
            new CoordinationSettings(
                process.id(),
                world.scenario.rules,
                BYTES_LIMIT,
                areAllValuesLarge ? 0 : BYTES_LIMIT,
                REPLICA_TIMEOUT,
                READ_REPAIR_TIMEOUT,
                Duration.ofMillis(world.scenario.suspicionMillis),
                HINT_GRACE,
                world.has(PlantedFault.TOKEN_NEVER_AGES)
                    ? Duration.ofDays(1)
                    : world.scenario.tombstoneGrace,
                () -> false,
                () -> true),
            new Coordinators.ChangeLimits(1_000, BYTES_LIMIT),
            new RunningRequests.Clocks(this::wallMillis, this::nanoTime, identities),
            this,
            transport,
            lateness,
            process.node.stats());
    this.consensus = new ConsensusRequests(process.id(), limits(), this, process.node.stats());
  }

  private ConsensusLimits limits() {
    ConsensusLimits usual = ConsensusLimits.DEFAULT;
    return new ConsensusLimits(
        usual.phase(),
        usual.request(),
        usual.grace(),
        world.scenario.attempts,
        world.scenario.waitingPerKey,
        usual.waiting(),
        usual.waitingBytes());
  }

  void submit(ConsensusPlan plan, Duration timeout, Consumer<Decision> callback) {
    Consumer<Decision> forgetting =
        decision -> {
          if (decision.equals(Decision.Refused.UNKNOWN))
            consensus.submit(plan, timeout, Trace.NONE, callback);
          else callback.accept(decision);
        };
    boolean forgets = world.has(PlantedFault.RETRY_FORGETS_PROPOSAL);
    consensus.submit(plan, timeout, Trace.NONE, forgets ? forgetting : callback);
  }

  StoredVersions stored() {
    return consensus.stored();
  }

  /** Simulated peers have no address that shows a new process, so each return counts as a start. */
  void onPeers() {
    Set<NodeId> before = reachable;
    reachable = process.peers.reachable();
    for (NodeId peer : reachable) if (!before.contains(peer)) lateness.onStarted(peer);
    running.onPeersChanged(process.peers.reach(), transport);
  }

  @Override
  public void run(Coordinators.Run request) {
    process.enqueue(() -> running.onRun(request));
  }

  @Override
  public void send(NodeId node, ConsensusProtocol.Message message) {
    if (message instanceof ConsensusProtocol.Forward) world.count(Event.FORWARDED_REQUESTS, 1);
    process.send(
        node,
        there -> {
          world.note(() ->
              node + " receives " + message.getClass().getSimpleName() + " of " + process.id());
          there.requests.consensus.onMessage(message);
        });
  }

  @Override
  public Optional<ReplicaSet> replicas(int partition, int n) {
    return process.machine.isParticipant()
        ? Optional.of(ReplicaSet.of(process.machine.ring(), partition, n))
        : Optional.empty();
  }

  @Override
  public FieldIndexes limitingIndexes(Bucket bucket) {
    return FieldIndexes.NONE;
  }

  @Override
  public ChangeKinds changeKinds() {
    return ChangeKinds.BUILT_IN;
  }

  @Override
  public Floor highestPromise(int partition) {
    return process.replica.voters.highestPromise(partition);
  }

  @Override
  public HybridClock clock() {
    return process.node.clock();
  }

  @Override
  public long wallMillis() {
    return process.machine.wallMillis();
  }

  @Override
  public long random() {
    return world.random.bits();
  }

  @Override
  public Actor start() {
    return new Actor();
  }

  @Override
  public void tell(Actor actor, RequestEvent event) {
    process.enqueue(() -> process.step(() -> actor.on(event)));
  }

  @Override
  public void submit(Coordinators.Write write) {
    process.enqueue(() -> running.onWrite(write));
  }

  @Override
  public void stop(Actor actor) {}

  /** Whether requests expect a node to respond soon. */
  boolean isPrompt(NodeId node) {
    return reachable.contains(node)
        && Stream.of(Work.values()).noneMatch(it -> lateness.late(it).contains(node));
  }

  @Override
  public Lateness lateness() {
    return lateness;
  }

  @Override
  public long nanoTime() {
    return world.now() * 1_000_000;
  }

  /** The mailbox and the timers of a request. */
  final class Actor implements RequestHost {

    private final RequestRunner runner = new RequestRunner(this);

    /** The latest start of each timer. */
    private final Map<Object, Object> timers = new HashMap<>();

    /** Clients have left a removed node. */
    private void on(RequestEvent event) {
      if (!process.machine.isRemoved()) runner.on(event);
      if (world.has(PlantedFault.LATENESS_IGNORED)) lateness.retain(any -> false);
    }

    @Override
    public void enqueue(RequestEvent.Input event) {
      tell(this, event);
    }

    @Override
    public void startTimer(Object key, RequestEvent.Input event, Duration delay) {
      Object start = new Object();
      timers.put(key, start);
      process.after(
          delay,
          () -> {
            if (timers.remove(key, start)) on(event);
          });
    }

    @Override
    public long nanoTime() {
      return Requests.this.nanoTime();
    }

    @Override
    public void end(long request) {
      timers.clear();
      process.enqueue(() -> running.onEnded(request));
    }
  }
}
