package io.gramme.simulation.vnodes;

import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.repair.reaping.RunningReaps;
import io.gramme.replica.vnode.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.request.consensus.ConsensusLimits;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The real {@link RunningReaps} of a process. No disk returns unrecognised, so there are no reap
 * marks.
 */
final class Reaper {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration GRACE = Duration.ofSeconds(1);

  final RunningReaps reaps;

  private final NodeProcess process;

  Reaper(NodeProcess process) {
    this.process = process;
    Duration delay = Duration.ofMillis(delayMillis(process.world.scenario));
    this.reaps =
        new RunningReaps(
            new ProcessHost(process, this::deliver),
            new RunningReaps.Dependencies(
                process.antiEntropy,
                node -> false,
                new TombstoneSettings(GRACE, delay, Duration.ofSeconds(2), 8, 1),
                TIMEOUT,
                e -> {
                  throw e;
                }),
            members());
  }

  /** Just longer than a request and its messages are valid. */
  static long delayMillis(Scenario scenario) {
    return ConsensusLimits.DEFAULT.request().toMillis()
        + Scenario.CLOCK_TOLERANCE_MILLIS
        + scenario.clockDifferenceMillis()
        + 100;
  }

  void onPeers() {
    reaps.onMembers(members());
  }

  private RunningReaps.Members members() {
    return new RunningReaps.Members(
        process.peers.reachable(),
        process::send,
        (member, count) -> process.send(member, there -> there.hints.receive(count)),
        (member, mark) -> {
          throw new IllegalStateException("the plan has no reap marks");
        });
  }

  private void deliver(Reply reply, Consumer<Reply> runner) {
    if (reply instanceof TombstonesReaped it)
      process.world.count(Event.REAPED_TOMBSTONES, it.count());
    runner.accept(reply);
  }
}
