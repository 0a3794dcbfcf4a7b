package io.gramme.simulation.feed;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.replica.changes.ChangeProtocol.ChangesRead;
import io.gramme.replica.changes.ChangeProtocol.ReadChanges;
import io.gramme.replica.changes.ChangeProtocol.Reply;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.service.feed.SeenLogs;
import io.gramme.simulation.Event;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Serves the reads of the real change logs, with the faults that are planted around them. */
final class Logs implements Observer {

  /** How long a read may wait for a write with which it can overlap. */
  private static final Duration MAX_WAIT = Duration.ofMillis(200);

  private record Overlap(ReadChanges read, Reply reply) {}

  private final World world;
  private final FeedScenario feed;
  private final Map<NodeProcess, OfProcess> processes = new HashMap<>();

  /** The entries that a planted fault has never written. */
  private final Set<LogPosition> unwritten = new HashSet<>();

  Logs(World world, FeedScenario feed) {
    this.world = world;
    this.feed = feed;
  }

  /** What the feed coordinator of a process remembers of the logs. */
  SeenLogs seenBy(NodeProcess process) {
    return of(process).seen;
  }

  void receive(NodeProcess at, ReadChanges read) {
    of(at).receive(read);
  }

  @Override
  public void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    of(at).during(command, vnode);
  }

  @Override
  public void onSubmitting(NodeProcess at) {
    of(at).onSubmitting();
  }

  private OfProcess of(NodeProcess process) {
    return processes.computeIfAbsent(process, OfProcess::new);
  }

  /** Strikes before a consumer has read the new entry, or just after. */
  private void ambush(Machine machine) {
    RandomSource random = world.random;
    if (!world.hasFaults() || !random.chance(feed.ambushesPerMille)) return;
    world.timeline.after(
        random.below(random.any(List.of(5, 500))),
        () -> {
          if (!world.hasFaults() || !machine.isParticipant()) return;
          world.count(Event.AMBUSHES, machine.id);
          world.nemesis.strike(machine);
        });
  }

  private final class OfProcess {

    private final NodeProcess process;
    private final SeenLogs seen = new SeenLogs();
    private final List<ReadChanges> waiting = new ArrayList<>();

    /** The responses to reads that have overlapped with the current command of a vnode. */
    private final List<Overlap> overlaps = new ArrayList<>();

    private long entries;

    /** The write of a head holds a lock, so no read can overlap with it. These have their head. */
    private BucketCatalog propertiesWithHead = BucketCatalog.EMPTY;

    OfProcess(NodeProcess process) {
      this.process = process;
    }

    void receive(ReadChanges read) {
      if (feed.theme != Theme.CONCURRENT_VNODES) {
        serve(read);
        return;
      }
      waiting.add(read);
      process.after(
          MAX_WAIT,
          () -> {
            if (waiting.remove(read)) serve(read);
          });
    }

    private void serve(ReadChanges read) {
      takeEntries(world.has(PlantedFault.ONLY_COORDINATOR_LOGS));
      process.replica.respond(read, reply -> read.replyTo().tell(falsified(read, reply)));
    }

    /** A vnode may have numbered an entry, and has not submitted it. Another thread reads now. */
    void onSubmitting() {
      if (waiting.isEmpty() || !propertiesWithHead.equals(process.machine.catalog())) return;
      ReadChanges read = waiting.remove(0);
      world.count(FeedEvent.READS_DURING_WRITES, process.id());
      process.replica.respond(read, reply -> overlaps.add(new Overlap(read, reply)));
    }

    void during(Command command, Consumer<Command> vnode) {
      // The upkeep of the log has added these.
      takeEntries(world.has(PlantedFault.ONLY_COORDINATOR_LOGS));
      vnode.accept(command);
      boolean hasLogged =
          takeEntries(
              command instanceof Merge && world.has(PlantedFault.ONLY_COORDINATOR_LOGS)
                  || command instanceof Expire && world.has(PlantedFault.EXPIRY_NOT_LOGGED));
      if (hasLogged) {
        propertiesWithHead = process.machine.catalog();
        ambush(process.machine);
      }
      boolean passesOpen = hasLogged && world.has(PlantedFault.READS_PAST_OPEN_NUMBER);
      for (Overlap it : overlaps)
        it.read()
            .replyTo()
            .tell(
                falsified(
                    it.read(), passesOpen ? endingAt(it.reply(), position(entries)) : it.reply()));
      overlaps.clear();
    }

    /** Returns whether the log has new entries. */
    private boolean takeEntries(boolean areUnwritten) {
      long before = entries;
      entries = process.replica.logs.entriesWritten();
      for (long entry = before + 1; entry <= entries; entry++) {
        if (areUnwritten) unwritten.add(position(entry));
        world.note(() -> process.id() + " adds an entry");
      }
      return entries > before;
    }

    private LogPosition position(long entry) {
      LogPosition first = process.replica.firstPosition;
      return new LogPosition(first.start(), first.counter() + entry);
    }
  }

  private static Reply endingAt(Reply reply, LogPosition end) {
    if (!(reply instanceof ChangesRead read) || read.page().isCut()) return reply;
    LogPage it = read.page();
    return with(
        read,
        new LogPage(
            it.id(), it.isContinued(), it.trimmed(), it.entries(), end, false, it.isRefilling()));
  }

  private Reply falsified(ReadChanges request, Reply reply) {
    if (!(reply instanceof ChangesRead read)) return reply;
    LogPage it = read.page();
    boolean hidesLoss =
        !it.isContinued()
            && request.id() != LogPage.NO_LOG
            && (world.has(PlantedFault.LOG_WITHOUT_ID)
                || world.has(PlantedFault.IGNORES_LOST_LOGS));
    List<LogPage.Entry> entries = new ArrayList<>(it.entries());
    entries.removeIf(entry -> unwritten.contains(entry.position()));
    if (hidesLoss && world.has(PlantedFault.LOG_WITHOUT_ID))
      entries.removeIf(entry -> !request.after().isBefore(entry.position()));
    return with(
        read,
        new LogPage(
            it.id(),
            it.isContinued() || hidesLoss,
            world.has(PlantedFault.IGNORES_TRIMMING) ? LogPosition.BEGINNING : it.trimmed(),
            entries,
            it.end(),
            it.isCut(),
            it.isRefilling() && !world.has(PlantedFault.IGNORES_REFILL)));
  }

  private static Reply with(ChangesRead read, LogPage page) {
    return new ChangesRead(read.request(), read.from(), read.replicas(), page);
  }
}
