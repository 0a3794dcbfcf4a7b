package io.gramme.simulation.vnodes;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.TransferMark;
import io.gramme.platform.stats.NodeStats;
import io.gramme.repair.ReplyTo;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.antientropy.LateRecords;
import io.gramme.repair.enrolment.Enrolments;
import io.gramme.repair.transfer.HostedTransfer;
import io.gramme.repair.transfer.SimulatedHost;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VnodeProtocol.Command;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.service.feed.SeenLogs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** One start of a node: its mailbox, its timers, and the wiring of its parts. */
final class NodeProcess implements SimulatedHost {

  private static final NodeStats STATS = new NodeStats(0);
  private static final int TICKS_PER_SECOND = (int) (1_000 / Enrolments.TICK.toMillis());

  final Machine machine;
  final World world;
  final SeenLogs seenLogs = new SeenLogs();
  final ThisNode node;
  final PeerView peers;
  final Replica replica;
  final Requests requests;
  final Hints hints;
  final Comparisons comparisons;
  final LateRecords lateRecords;
  final ActorRef<AntiEntropy.Command> antiEntropy = new ReplyTo<>(this::onAntiEntropyCommand);

  private final Enroller enroller;
  private final Reaper reaper;
  private final Map<Object, Map<Long, ActorRef<AntiEntropy.Compared>>> requesters = new HashMap<>();
  private final Map<Integer, HostedTransfer> transfers = new TreeMap<>();
  private final Moves moves;

  private final List<Runnable> pausedMessages = new ArrayList<>();
  private final List<Runnable> pausedTimers = new ArrayList<>();
  private boolean isPaused;
  private boolean hasEnded;
  private int ticks;

  NodeProcess(Machine machine) {
    this.machine = machine;
    this.world = machine.world;
    this.node =
        new ThisNode(
            machine.id,
            new HybridClock(machine::wallMillis, 10_000),
            machine::wallMillis,
            Scenario.CLOCK_TOLERANCE_MILLIS,
            world.random::bits,
            STATS);
    this.peers = new PeerView(this);
    this.lateRecords = new LateRecords(() -> Optional.of(machine.catalog()));
    this.replica = new Replica(this);
    this.requests = new Requests(this);
    this.hints = new Hints(this);
    this.comparisons = new Comparisons(this);
    this.enroller = new Enroller(this);
    this.reaper = new Reaper(this);
    this.moves = new Moves(this);
  }

  void begin() {
    replica.logs.follow(machine.catalog());
    onRing();
    if (world.scenario.feed.isPresent()) comparisons.onCatalog();
    peers.update();
    startTimer(Duration.ofMillis(world.random.below(200)), this::tick);
  }

  void end() {
    hasEnded = true;
  }

  boolean isPaused() {
    return isPaused;
  }

  /** After a pause, responses may come before the timers that would have ended their phase. */
  void pause(long millis) {
    if (isPaused || !world.hasFaults) return;
    world.count(Event.PAUSES, id());
    isPaused = true;
    world.timeline.after(millis, this::resume);
  }

  private void resume() {
    world.note(() -> id() + " continues");
    isPaused = false;
    List<Runnable> events = new ArrayList<>(pausedMessages);
    events.addAll(world.random.chance(500) ? 0 : events.size(), pausedTimers);
    pausedMessages.clear();
    pausedTimers.clear();
    events.forEach(this::receive);
  }

  /** Runs an event now, or after the pause. */
  void receive(Runnable event) {
    run(event, pausedMessages);
  }

  /** Runs an event after the current one. */
  void enqueue(Runnable event) {
    world.timeline.after(0, () -> receive(event));
  }

  private void run(Runnable event, List<Runnable> whilePaused) {
    if (hasEnded) return;
    if (isPaused) whilePaused.add(event);
    else event.run();
  }

  void onRing() {
    Ring ring = machine.ring();
    replica.onRing(ring);
    enroller.enrolments.onRing(ring);
    comparisons.sessions.onRing(ring);
    reaper.reaps.onRing(ring);
    moves.onRing(ring);
    transfers.values().forEach(it -> it.onRing(ring));
    transfers.values().removeIf(HostedTransfer::isFinished);
    for (int partition = 0; partition < ring.partitions(); partition++) {
      if (!transfers.containsKey(partition) && ring.range(partition, id()).isPresent())
        transfers.put(partition, new HostedTransfer(this, ring, partition, peers.reachable()));
    }
  }

  void onCatalog() {
    replica.logs.follow(machine.catalog());
    comparisons.onCatalog();
  }

  void onPeers() {
    requests.onPeers();
    enroller.enrolments.onPeers(peers.others());
    comparisons.sessions.onPeers(peers.others());
    reaper.onPeers();
    moves.onPeers();
    transfers.values().forEach(it -> it.onReachable(peers.reachable()));
  }

  private void tick() {
    if (world.random.chance(500)) peers.update();
    boolean isSecond = ++ticks % TICKS_PER_SECOND == 0;
    // The ticks of a node that only votes would take a tenth of the simulation's time.
    if (isSecond || hasConsistentType() && (!transfers.isEmpty() || !replica.votes()))
      enroller.enrolments.onTick();
    if (isSecond) onSecond();
    startTimer(Enrolments.TICK, this::tick);
  }

  private void onSecond() {
    machine.gossip();
    comparisons.onTick();
    hints.onTick();
    replica.scan();
    replica.logs.onTick();
    reaper.reaps.onTick();
    moves.onTick();
  }

  @Override
  public boolean hasConsistentType() {
    return world.scenario.isConsistent();
  }

  @Override
  public NodeId id() {
    return machine.id;
  }

  @Override
  public long deadline(Duration validFor) {
    return machine.wallMillis() + validFor.toMillis();
  }

  /** A timer never fires early. */
  @Override
  public void startTimer(Duration delay, Runnable event) {
    long millis = (delay.toNanos() + 999_999) / 1_000_000;
    world.timeline.after(millis, () -> run(event, pausedTimers));
  }

  @Override
  public void send(NodeId to, Command command) {
    send(to, there -> there.replica.receive(command));
  }

  /** A message may reach a later process of its recipient. */
  void send(NodeId to, Consumer<NodeProcess> message) {
    Machine recipient = world.machine(to);
    world.network.send(id(), to, () -> recipient.deliver(message));
  }

  /** Responds to the process that has asked, not to a later one. */
  void answer(NodeProcess asker, Runnable response) {
    world.network.send(id(), asker.id(), () -> asker.receive(response));
  }

  /** A ref belongs to one process, so no later one receives the response. */
  @Override
  public ActorRef<Reply> replyTo(Consumer<Reply> receiver) {
    return new ReplyTo<Reply>(
        reply ->
            world.network.send(reply.from(), id(), () -> receive(() -> receiver.accept(reply))));
  }

  @Override
  public void compare(RingId of, int partition, Object requester, long number, Runnable reply) {
    var replyTo =
        requesters
            .computeIfAbsent(requester, any -> new HashMap<>())
            .computeIfAbsent(number, any -> new ReplyTo<>(done -> enqueue(reply)));
    antiEntropy.tell(new AntiEntropy.Compare(partition, of, number, replyTo));
  }

  private void onAntiEntropyCommand(AntiEntropy.Command command) {
    enqueue(() -> comparisons.sessions.onCompare((AntiEntropy.Compare) command));
  }

  @Override
  public void enrol(RingId of, int partition, Runnable reply) {
    enqueue(() -> enroller.enrolments.onFenced(partition, of, () -> enqueue(reply)));
  }

  @Override
  public void publish(RingId of, int partition, TransferMark mark) {
    enqueue(
        () -> {
          Ring ring = machine.ring();
          if (of.equals(ring.id()))
            machine.learn(ring.with(ring.marks().with(partition, id(), mark)));
        });
  }
}
