package io.gramme.simulation.vnodes;

import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.Ring;
import io.gramme.repair.reaping.ReapEnding;
import io.gramme.repair.reaping.ReapPlan;
import io.gramme.repair.reaping.ReapRunner;
import io.gramme.repair.reaping.ReapSchedule;
import io.gramme.replica.vnode.MaintenanceProtocol.FindTombstones;
import io.gramme.replica.vnode.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.TreeProtocol.GetRoots;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.request.consensus.ConsensusLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The messages and timers of the real reaping of a process. No disk returns unrecognised, so there
 * are no reap marks.
 */
final class Reaper {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final NodeProcess process;
  private final TombstoneSettings settings;
  private final ReapSchedule schedule;
  private final List<Round> rounds = new ArrayList<>();

  Reaper(NodeProcess process) {
    this.process = process;
    Duration delay = Duration.ofMillis(delayMillis(process.world.scenario));
    this.settings = new TombstoneSettings(GRACE, delay, Duration.ofSeconds(2), 8, 1);
    this.schedule = new ReapSchedule(process.id(), settings);
  }

  /** Just longer than a request and its messages are valid. */
  static long delayMillis(Scenario scenario) {
    return ConsensusLimits.DEFAULT.request().toMillis()
        + Scenario.CLOCK_TOLERANCE_MILLIS
        + scenario.clockDifferenceMillis()
        + 100;
  }

  void onRing(Ring ring) {
    if (schedule.onRing(ring)) List.copyOf(rounds).forEach(Round::stop);
  }

  void onPeers() {
    for (Round round : List.copyOf(rounds))
      round.tell(it -> it.onReachable(process.peers.reachable()));
  }

  void onTick() {
    schedule.onTick(process.machine.wallMillis()).forEach(this::begin);
  }

  private void begin(ReapSchedule.Page page) {
    Round round = new Round(page);
    rounds.add(round);
    round.tell(ReapRunner::begin);
  }

  private final class Round implements ReapRunner.Host {

    private final ReapSchedule.Page page;
    private final Ring ring = process.machine.ring();
    private final ActorRef<Reply> replies = process.replyTo(this::onReply);
    private final ReapRunner runner;
    private long timerNumber;

    Round(ReapSchedule.Page page) {
      this.page = page;
      ReapPlan plan = ReapPlan.of(ring, page.partition(), node -> false);
      this.runner =
          new ReapRunner(this, settings, TIMEOUT, plan, page.after(), process.peers.reachable());
    }

    void tell(Consumer<ReapRunner> input) {
      if (!rounds.contains(this)) return;
      input.accept(runner);
      if (runner.isFinished()) stop();
    }

    void stop() {
      if (rounds.remove(this)) schedule.onStopped(page);
    }

    private void onReply(Reply reply) {
      if (reply instanceof TombstonesReaped it)
        process.world.count(Event.REAPED_TOMBSTONES, it.count());
      tell(it -> it.onReply(reply));
    }

    @Override
    public void findTombstones(Blob after, Duration minAge, int limit) {
      long before = process.machine.wallMillis() - minAge.toMillis();
      process.send(
          process.id(),
          new FindTombstones(0, page.partition(), after, before, limit, deadline(), replies));
    }

    @Override
    public void askForSlice() {
      process.enqueue(() -> tell(it -> it.onSliceAnswered(true)));
    }

    @Override
    public void countHints(NodeId member) {
      if (process.hasConsistentType()) {
        process.enqueue(() -> tell(it -> it.onHints(member, 0)));
        return;
      }
      process.send(
          member,
          there -> {
            long hints = there.hints.countIn(page.partition());
            there.answer(process, () -> tell(it -> it.onHints(member, hints)));
          });
    }

    @Override
    public void readRoots(NodeId member) {
      process.send(member, new GetRoots(0, page.partition(), deadline(), replies));
    }

    @Override
    public void compare() {
      process.compare(ring.id(), page.partition(), this, 0, () -> tell(ReapRunner::onCompared));
    }

    @Override
    public void confirm(NodeId member, List<LeafEntry> entries) {
      process.send(member, new SyncMatching(0, page.partition(), entries, deadline(), replies));
    }

    @Override
    public void storeMark(NodeId member, ReapMark mark) {
      throw new IllegalStateException("the plan has no reap marks");
    }

    @Override
    public void reap(NodeId primary, List<LeafEntry> entries) {
      process.send(primary, new ReapTombstones(0, page.partition(), entries, deadline(), replies));
    }

    @Override
    public void startTimer(Duration delay) {
      long current = ++timerNumber;
      process.startTimer(
          delay,
          () -> {
            if (current == timerNumber) tell(ReapRunner::onDeadline);
          });
    }

    @Override
    public void reportProven(ReapSchedule.Proof proof) {
      schedule.onProven(page, proof, process.machine.wallMillis()).forEach(Reaper.this::begin);
    }

    @Override
    public void report(ReapEnding ending, int reapedCount) {
      schedule.onReaped(page.partition(), reapedCount);
    }

    private long deadline() {
      return process.deadline(TIMEOUT);
    }
  }
}
