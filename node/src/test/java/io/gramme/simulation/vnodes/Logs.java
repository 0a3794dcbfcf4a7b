package io.gramme.simulation.vnodes;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.replica.changes.ChangeProtocol.ChangesRead;
import io.gramme.replica.changes.ChangeProtocol.ReadChanges;
import io.gramme.replica.changes.ChangeProtocol.Reply;
import io.gramme.replica.changes.LogResponder;
import io.gramme.replica.vnode.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.VnodeProtocol.Command;
import io.gramme.replica.vnode.VnodeProtocol.Merge;
import io.gramme.simulation.vnodes.FeedScenario.Theme;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.records.ChangeLogs;
import io.gramme.storage.records.DamageReporter;
import io.gramme.storage.records.LogUpkeep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The real {@link ChangeLogs} of a process, with their responder and their upkeep, and the faults
 * that are planted in them.
 */
final class Logs {

  /** How long a read may wait for a write with which it can overlap. */
  private static final Duration MAX_WAIT = Duration.ofMillis(200);

  final ChangeLogs real;

  private final NodeProcess process;
  private final World world;
  private final LogPosition first;
  private final LogResponder responder;
  private final LogUpkeep upkeep;
  private final List<ReadChanges> waiting = new ArrayList<>();

  /** The responses to reads that have overlapped with the current command of a vnode. */
  private final List<Overlap> overlaps = new ArrayList<>();

  /** The write of a head holds a lock, so no read can overlap with it. */
  private boolean hasHead;

  private record Overlap(ReadChanges read, Reply reply) {}

  Logs(NodeProcess process, GroupCommit writer, DamageReporter damage) {
    Machine machine = process.machine;
    this.process = process;
    this.world = process.world;
    boolean isRandom =
        world.scenario.feed.isPresent() && !world.has(FeedFault.POSITION_WITHOUT_START);
    this.first =
        isRandom
            ? new LogPosition(machine.startCount(), world.random.bits() >>> 2)
            : new LogPosition(1, 0);
    this.real = new ChangeLogs(writer, damage, machine.permit(), 0, first, world.random::bits);
    this.responder = new LogResponder(process.node, real, it -> machine.catalog().replicasOf(it));
    this.upkeep =
        new LogUpkeep(real, world.scenario.feed.map(it -> it.retention).orElse(Duration.ofDays(1)));
  }

  void follow(BucketCatalog catalog) {
    if (world.scenario.feed.isEmpty()) return;
    hasHead = false;
    real.follow(catalog::hasFeed, process.machine::wallMillis);
    process.replica.syncLater();
  }

  void onTick() {
    long before = real.entriesTrimmed();
    long written = real.entriesWritten();
    if (upkeep.isDue()) upkeep.slice();
    onWritten(written, world.has(FeedFault.ONLY_COORDINATOR_LOGS));
    if (real.entriesTrimmed() > before) world.count(Event.TRIMMED_LOGS, process.id());
    process.replica.syncLater();
  }

  void receive(ReadChanges read) {
    if (world.scenario.feed.orElseThrow().theme != Theme.CONCURRENT_VNODES) {
      serve(read);
      return;
    }
    waiting.add(read);
    process.startTimer(
        MAX_WAIT,
        () -> {
          if (waiting.remove(read)) serve(read);
        });
  }

  private void serve(ReadChanges read) {
    responder.respond(read, reply -> read.replyTo().tell(falsified(read, reply)));
    process.replica.syncLater();
  }

  /** A vnode may have numbered an entry, and has not submitted it. Another thread reads now. */
  void onSubmitting() {
    if (waiting.isEmpty() || !hasHead) return;
    ReadChanges read = waiting.remove(0);
    world.count(Event.READS_DURING_WRITES, process.id());
    responder.respond(read, reply -> overlaps.add(new Overlap(read, reply)));
  }

  /** Runs a command of a vnode. */
  void during(Command command, Runnable serving) {
    long before = real.entriesWritten();
    serving.run();
    long after = real.entriesWritten();
    boolean isUnwritten =
        command instanceof Merge && world.has(FeedFault.ONLY_COORDINATOR_LOGS)
            || command instanceof Expire && world.has(FeedFault.EXPIRY_NOT_LOGGED);
    onWritten(before, isUnwritten);
    hasHead |= after > before;
    if (after > before) world.onLogged.accept(process.machine);
    boolean passesOpen = after > before && world.has(FeedFault.READS_PAST_OPEN_NUMBER);
    for (Overlap it : overlaps) {
      Reply reply = passesOpen ? endingAt(it.reply(), position(after)) : it.reply();
      it.read().replyTo().tell(falsified(it.read(), reply));
    }
    overlaps.clear();
  }

  private void onWritten(long before, boolean isUnwritten) {
    for (long entry = before + 1; entry <= real.entriesWritten(); entry++) {
      if (isUnwritten) world.unwrittenEntries.add(position(entry));
      world.note(() -> process.id() + " adds an entry");
    }
  }

  private LogPosition position(long entry) {
    return new LogPosition(first.start(), first.counter() + entry);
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
            && (world.has(FeedFault.LOG_WITHOUT_ID) || world.has(FeedFault.IGNORES_LOST_LOGS));
    List<LogPage.Entry> entries = new ArrayList<>(it.entries());
    entries.removeIf(entry -> world.unwrittenEntries.contains(entry.position()));
    if (hidesLoss && world.has(FeedFault.LOG_WITHOUT_ID))
      entries.removeIf(entry -> !request.after().isBefore(entry.position()));
    return with(
        read,
        new LogPage(
            it.id(),
            it.isContinued() || hidesLoss,
            world.has(FeedFault.IGNORES_TRIMMING) ? LogPosition.BEGINNING : it.trimmed(),
            entries,
            it.end(),
            it.isCut(),
            it.isRefilling() && !world.has(FeedFault.IGNORES_REFILL)));
  }

  private static Reply with(ChangesRead read, LogPage page) {
    return new ChangesRead(read.request(), read.from(), read.replicas(), page);
  }
}
