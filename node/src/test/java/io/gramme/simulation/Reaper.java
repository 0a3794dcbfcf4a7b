package io.gramme.simulation;

import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.repair.reaping.ReapMarks;
import io.gramme.repair.reaping.ReapSchedule;
import io.gramme.repair.reaping.RunningReaps;
import io.gramme.replica.vnode.protocol.TreeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The real {@link RunningReaps} and {@link ReapMarks} of a process. */
final class Reaper {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration SCAN_EVERY = Duration.ofSeconds(2);
  private static final int SLICE_LIMIT = 3;
  private static final int ROUNDS_LIMIT = 8;

  final RunningReaps reaps;

  private final NodeProcess process;
  private final Consumer<ReapMarks.Command> marks;

  Reaper(NodeProcess process) {
    this.process = process;
    this.marks = LentContext.start(ReapMarks.create(process.id(), process.peers));
    Scenario scenario = process.world.scenario;
    var settings =
        new TombstoneSettings(
            scenario.tombstoneGrace,
            Duration.ofMillis(scenario.reapDelayMillis()),
            SCAN_EVERY,
            SLICE_LIMIT,
            ROUNDS_LIMIT);
    this.reaps =
        new RunningReaps(
            new ProcessHost(process, this::deliver),
            new RunningReaps.Dependencies(
                process.repair.ref,
                peers -> members(),
                settings,
                ReapSchedule.Capacity.of(2, 256 << 20),
                TIMEOUT,
                e -> {
                  throw e;
                },
                view -> {}));
  }

  private RunningReaps.Members members() {
    return new RunningReaps.Members(
        process.peers.reachable(),
        process::send,
        (member, count) -> process.send(member, there -> there.hints.receive(count)),
        (member, mark) -> process.send(member, there -> there.reaper.marks.accept(mark)));
  }

  private void deliver(Reply reply, Consumer<Reply> runner) {
    if (reply instanceof TreeProtocol.Roots it)
      process.world.note(() ->
          process.id() + " may reap; " + it.from() + " has keys with N in " + it.roots().keySet());
    if (reply instanceof VnodeProtocol.Refused it)
      process.world.note(() -> process.id() + " cannot reap; " + it.from() + ": " + it.why());
    boolean isFalsified =
        reply instanceof TreeProtocol.Roots
            && process.world.has(PlantedFault.IGNORE_FORMER_REPLICAS);
    runner.accept(
        isFalsified
            ? new TreeProtocol.Roots(reply.request(), reply.from(), new TreeMap<>())
            : reply);
  }
}
