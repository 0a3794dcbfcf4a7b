package io.gramme.simulation.vnodes;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.platform.stats.NodeStats;
import io.gramme.repair.ReplyTo;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.antientropy.LateRecords;
import io.gramme.repair.enrolment.Enroller;
import io.gramme.repair.enrolment.Enrolments;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VnodeProtocol.Command;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.service.feed.SeenLogs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** One start of a node: its mailbox, its timers, and the wiring of its parts. */
final class NodeProcess {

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
  final ActorRef<Enroller.Command> enrolment = new ReplyTo<>(this::onEnrolmentCommand);

  private final Voting voting;
  private final Reaper reaper;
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
    this.voting = new Voting(this);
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
    voting.enrolments.onRing(ring);
    comparisons.sessions.onRing(ring);
    reaper.reaps.onRing(ring);
    moves.onRing(ring);
  }

  void onCatalog() {
    replica.logs.follow(machine.catalog());
    comparisons.onCatalog();
  }

  void onPeers() {
    requests.onPeers();
    voting.enrolments.onPeers(peers.others());
    comparisons.sessions.onPeers(peers.others());
    reaper.onPeers();
    moves.onPeers();
  }

  private void tick() {
    if (world.random.chance(500)) peers.update();
    boolean isSecond = ++ticks % TICKS_PER_SECOND == 0;
    // The ticks of a node that only votes would take a tenth of the simulation's time.
    if (isSecond || hasConsistentType() && (moves.hasTransfers() || !replica.votes()))
      voting.enrolments.onTick();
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

  boolean hasConsistentType() {
    return world.scenario.isConsistent();
  }

  NodeId id() {
    return machine.id;
  }

  long deadline(Duration validFor) {
    return machine.wallMillis() + validFor.toMillis();
  }

  /** A timer never fires early. */
  void startTimer(Duration delay, Runnable event) {
    long millis = (delay.toNanos() + 999_999) / 1_000_000;
    world.timeline.after(millis, () -> run(event, pausedTimers));
  }

  void send(NodeId to, Command command) {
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
  ActorRef<Reply> replyTo(Consumer<Reply> receiver) {
    return new ReplyTo<Reply>(
        reply ->
            world.network.send(reply.from(), id(), () -> receive(() -> receiver.accept(reply))));
  }

  private void onAntiEntropyCommand(AntiEntropy.Command command) {
    enqueue(() -> comparisons.sessions.onCompare((AntiEntropy.Compare) command));
  }

  private void onEnrolmentCommand(Enroller.Command command) {
    enqueue(() -> voting.enrolments.onEnrolGained((Enroller.EnrolGained) command));
  }
}
