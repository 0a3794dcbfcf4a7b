package io.gramme.simulation;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.NodeStats;
import io.gramme.repair.ReplyTo;
import io.gramme.repair.RingRecipient;
import io.gramme.repair.antientropy.LateRecords;
import io.gramme.replica.hints.HintBuffers;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol;
import io.gramme.replica.vnode.protocol.TransferProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** One start of a node: its mailbox, its timers, and the wiring of its parts. */
public final class NodeProcess {

  /** No decision depends on statistics, so all processes share them. */
  private static final NodeStats STATS = new NodeStats(0, Duration.ofDays(1));

  private static final Duration SECOND = Duration.ofSeconds(1);

  public final Machine machine;
  public final World world;
  public final ThisNode node;
  public final PeerView peers;
  public final Replica replica;
  public final Hints hints;

  final LateRecords lateRecords;
  final Requests requests;
  final Repair repair;

  private final Voting voting;
  final Reaper reaper;
  private final Moves moves;
  private final Scans scans;

  private final List<Runnable> pausedMessages = new ArrayList<>();
  private final List<Runnable> pausedTimers = new ArrayList<>();
  private boolean isPaused;
  private boolean hasEnded;

  NodeProcess(Machine machine) {
    this.machine = machine;
    this.world = machine.world;
    this.node =
        new ThisNode(
            machine.id,
            new HybridClock(machine.clock, MachineClock.MAX_DRIFT_MILLIS),
            machine::wallMillis,
            Scenario.CLOCK_TOLERANCE_MILLIS,
            ThisNode.repairTolerance(
                    Duration.ofMillis(MachineClock.MAX_DRIFT_MILLIS),
                    Duration.ofMillis(world.scenario.reapDelayMillis()))
                .toMillis(),
            world.random::bits,
            STATS);
    this.peers = new PeerView(this);
    this.lateRecords = new LateRecords(() -> Optional.of(machine.catalog()));
    this.replica = new Replica(this);
    this.requests = new Requests(this);
    this.hints = new Hints(this);
    this.repair = new Repair(this);
    this.voting = new Voting(this);
    this.reaper = new Reaper(this);
    this.moves = new Moves(this, voting::enrol);
    this.scans = new Scans(this);
  }

  void begin() {
    machine.clock.check();
    replica.onCatalog(machine.catalog());
    publishRing();
    repair.onCatalog();
    every(Duration.ofMillis(PeerView.PROBE_EVERY_MILLIS), peers::probe);
    every(HintBuffers.TICK, hints::onTick);
    every(SECOND, this::onSecond);
    peers.probe();
  }

  void end() {
    hasEnded = true;
  }

  public NodeId id() {
    return machine.id;
  }

  boolean isPaused() {
    return isPaused;
  }

  boolean isWriting() {
    return replica.disk.isBusy() || hints.disk.isBusy();
  }

  /** After a pause, responses may come before the timers that would have ended their phase. */
  public void pause(long millis) {
    if (isPaused || hasEnded || !world.hasFaults()) return;
    world.count(Event.PAUSES, id());
    world.disturbances.addFor(millis);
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
  public void receive(Runnable event) {
    run(event, pausedMessages);
  }

  /** Runs an event after the current one. */
  public void enqueue(Runnable event) {
    world.timeline.after(0, () -> receive(event));
  }

  /** Runs a step of a request, perhaps after a stall. */
  public void step(Runnable step) {
    world.stalls.step(this, step);
  }

  public void after(long millis, Runnable event) {
    world.timeline.after(millis, () -> run(event, pausedTimers));
  }

  /** A timer never fires early. */
  public void after(Duration delay, Runnable event) {
    after((delay.toNanos() + 999_999) / 1_000_000, event);
  }

  private void every(Duration interval, Runnable event) {
    long millis = interval.toMillis();
    after(1 + world.random.below((int) millis), () -> repeat(millis, event));
  }

  private void repeat(long millis, Runnable event) {
    after(millis, () -> repeat(millis, event));
    event.run();
  }

  private void run(Runnable event, List<Runnable> whilePaused) {
    if (hasEnded) return;
    if (isPaused) whilePaused.add(event);
    else event.run();
  }

  /** A node that joins compares its disk before it uses a member. */
  void onRing() {
    peers.probe();
    if (!hasEnded) publishRing();
  }

  private void publishRing() {
    Ring ring = machine.ring();
    machine.clock.onRing(ring);
    replica.onRing(ring);
    for (RingRecipient each : RingRecipient.values()) inputOf(each).accept(ring);
  }

  private Consumer<Ring> inputOf(RingRecipient recipient) {
    return switch (recipient) {
      case HINTS -> ring -> hints.tell(new HintBuffers.RingChanged(ring));
      case ENROLMENTS -> voting::onRing;
      case ANTI_ENTROPY -> repair.sessions::onRing;
      case REAPING -> reaper.reaps::onRing;
      case TRANSFERS -> moves::onRing;
      case SCANS -> scans::onRing;
    };
  }

  void onCatalog() {
    replica.onCatalog(machine.catalog());
    repair.onCatalog();
  }

  void onPeers() {
    machine.clock.onPeers();
    requests.onPeers();
    hints.tell(new HintBuffers.PeersChanged(peers.peers()));
    voting.enrolments.onPeers(peers.peers());
    repair.sessions.onPeers(peers.others());
    reaper.reaps.onPeers(peers.peers());
    moves.onPeers();
  }

  private void onSecond() {
    machine.clock.check();
    machine.journal.gossip();
    voting.onSecond();
    repair.onTick();
    scans.onTick();
    replica.onTick();
    reaper.reaps.onTick();
    moves.onTick();
  }

  /** Admission control responds after a pause. While faults happen, it refuses some slices. */
  void askForSlice(WorkKind kind, Consumer<Admission.Answer> then) {
    int maxMillis = world.scenario.maxSliceMillis;
    boolean refuses = maxMillis > 0 && world.hasFaults() && world.random.chance(30);
    after(
        world.random.between(0, maxMillis),
        () -> then.accept(refuses ? new Admission.Refused(kind) : new Admission.Granted(kind)));
  }

  public void send(NodeId to, Command command) {
    world.observers.onSent(this, to, command);
    send(to, there -> there.replica.receive(command));
  }

  /** A message may reach a later process of its recipient. */
  public void send(NodeId to, Consumer<NodeProcess> message) {
    Machine recipient = world.members.get(to);
    world.network.send(id(), to, () -> recipient.deliver(message));
  }

  /** Responds to the process that has asked, not to a later one. */
  void answer(NodeProcess asker, Runnable response) {
    asker.carry(id(), response);
  }

  /** Carries a response from a node to this process. */
  public void carry(NodeId from, Runnable response) {
    world.network.send(from, id(), () -> receive(response));
  }

  /** A ref belongs to one process, so no later one receives the response. */
  public ActorRef<Reply> replyTo(Consumer<Reply> receiver) {
    return new ReplyTo<Reply>(genuine -> {
      count(genuine);
      if (genuine instanceof VnodeProtocol.VersionQueued) world.nemesis.onVersionQueued(machine);
      Reply reply = world.observers.onResponse(this, genuine);
      carry(reply.from(), () -> receiver.accept(reply));
    });
  }

  private void count(Reply reply) {
    if (reply instanceof MaintenanceProtocol.TombstonesReaped it)
      world.count(Event.REAPED_TOMBSTONES, it.count());
    else if (reply instanceof MaintenanceProtocol.Expired it)
      world.count(Event.EXPIRED_RECORDS, it.keys());
    else if (reply instanceof TransferProtocol.RecordsCleanedUp it) {
      world.count(Event.CLEANED_UP_RECORDS, it.count());
      world.note(() -> id() + " has cleaned up " + it.count() + " records");
    }
  }
}
