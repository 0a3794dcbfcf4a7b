package io.gramme.simulation;

import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.repair.ReplyTo;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.reaping.ReapMarks;
import io.gramme.repair.reaping.ReapSchedule;
import io.gramme.repair.reaping.RunningReaps;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.MaintenanceProtocol.DeletedKey;
import io.gramme.replica.vnode.MaintenanceProtocol.FindTombstones;
import io.gramme.replica.vnode.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.TreeProtocol.Roots;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VnodeProtocol.Refused;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/** The real {@link RunningReaps} of a process, and the responses of simulated replicas to them. */
final class Reaper {

  /** Longer than any request and its hints are valid. */
  private static final Duration GRACE = Duration.ofSeconds(12);

  /**
   * Longer than any earlier message of a replica is valid, including hints of slow requests and
   * clock differences.
   */
  private static final Duration REAP_DELAY = Duration.ofSeconds(12);

  private static final Duration SCAN_EVERY = Duration.ofMillis(1_500);
  private static final int SLICE_LIMIT = 3;
  private static final int ROUNDS_LIMIT = 8;

  static final TombstoneSettings SETTINGS =
      new TombstoneSettings(GRACE, REAP_DELAY, SCAN_EVERY, SLICE_LIMIT, ROUNDS_LIMIT);

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The beginning of a round, and the records of its tombstones, for the oracle. */
  private record Found(long begunMillis, Map<LeafEntry, LocalRecord> records) {}

  private final NodeProcess process;
  private final RunningReaps reaps;
  private final Map<Long, Found> byRound = new HashMap<>();

  Reaper(NodeProcess process) {
    this.process = process;
    this.reaps =
        new RunningReaps(
            new ProcessHost(process, this::send),
            new RunningReaps.Dependencies(
                new ReplyTo<>(this::compare),
                node -> true,
                SETTINGS,
                TIMEOUT,
                e -> {
                  throw e;
                }),
            members());
  }

  void begin() {
    reaps.onRing(process.cluster().scenario().ring());
    process.after(ReapSchedule.TICK.toMillis(), this::tick);
  }

  private void tick() {
    onReachable();
    reaps.onTick();
    process.after(ReapSchedule.TICK.toMillis(), this::tick);
  }

  void onReachable() {
    reaps.onMembers(members());
  }

  private RunningReaps.Members members() {
    return new RunningReaps.Members(
        process.reachable(), this::send, this::countHints, this::storeMark);
  }

  private void compare(AntiEntropy.Command command) {
    var it = (AntiEntropy.Compare) command;
    var later =
        new ReplyTo<AntiEntropy.Compared>(done -> process.after(0, () -> it.replyTo().tell(done)));
    process
        .comparisons()
        .onCompare(new AntiEntropy.Compare(it.partition(), it.of(), it.number(), later));
  }

  private void countHints(NodeId member, HintProtocol.CountHints it) {
    process.send(
        member,
        there ->
            there
                .hints()
                .count(
                    it.partition(),
                    it.deadlineMillis(),
                    count ->
                        reply(
                            there,
                            it.replyTo(),
                            new HintProtocol.HintsCounted(it.request(), member, count))));
  }

  private void storeMark(NodeId member, ReapMarks.StoreMark it) {
    process.send(
        member,
        there -> {
          there.machine().follow(new ReapMark(it.stored(), it.agreed()));
          ReapMark mark = there.machine().mark();
          reply(
              there,
              it.replyTo(),
              new ReapMarks.MarkStored(it.request(), member, mark.stored(), mark.agreed()));
        });
  }

  private void send(NodeId member, VnodeProtocol.Command command) {
    if (command instanceof FindTombstones it) find(it);
    else if (command instanceof SyncMatching it) confirm(member, it);
    else if (command instanceof ReapTombstones it) reap(member, it);
    else process.send(member, there -> reply(there, command.replyTo(), roots(there, command)));
  }

  private Reply roots(NodeProcess there, VnodeProtocol.Command command) {
    return process.has(PlantedFault.IGNORE_FORMER_REPLICAS)
        ? new Roots(command.request(), there.id(), new TreeMap<>())
        : there.trees().roots(command.request(), command.partition());
  }

  private void find(FindTombstones it) {
    List<DeletedKey> old = tombstones(it.partition(), it.after(), it.beforeMillis());
    List<DeletedKey> found = old.subList(0, Math.min(it.limit(), old.size()));
    Blob next =
        old.size() > it.limit() ? position(found.get(it.limit() - 1).entry().key()) : Blob.EMPTY;
    long now = process.cluster().timeline().nowMillis();
    for (DeletedKey each : found)
      byRound
          .computeIfAbsent(it.request(), first -> new Found(now, new HashMap<>()))
          .records()
          .put(
              each.entry(), process.replica().record(process.cluster().itemOf(each.entry().key())));
    Reply reply =
        new TombstonesFound(
            it.request(), process.id(), found, next, found.size(), it.beforeMillis());
    process.after(0, () -> it.replyTo().tell(reply));
  }

  private void confirm(NodeId member, SyncMatching it) {
    if (process.has(PlantedFault.REAP_UNCONFIRMED)) {
      process.after(
          1, () -> it.replyTo().tell(new MatchingSynced(it.request(), member, it.entries())));
      return;
    }
    process.send(
        member,
        there ->
            there
                .replica()
                .confirm(
                    it.entries(),
                    it.deadlineMillis(),
                    held ->
                        reply(there, it.replyTo(), new MatchingSynced(it.request(), member, held)),
                    why -> reply(there, it.replyTo(), new Refused(it.request(), member, why))));
  }

  private void reap(NodeId primary, ReapTombstones it) {
    Found found = byRound.get(it.request());
    for (LeafEntry entry : it.entries()) {
      Item item = process.cluster().itemOf(entry.key());
      LocalRecord record = found.records().get(entry);
      process.note(item, "has reaped, at", primary);
      process
          .cluster()
          .oracle()
          .reap(item, record.siblings(), record.policy().replicas(), found.begunMillis());
    }
    Reply reaped = new TombstonesReaped(it.request(), primary, it.entries().size());
    process.send(
        primary,
        there ->
            there
                .replica()
                .forget(
                    it.entries(),
                    it.deadlineMillis(),
                    () -> reply(there, it.replyTo(), reaped),
                    why -> reply(there, it.replyTo(), new Refused(it.request(), primary, why))));
  }

  private <T> void reply(NodeProcess there, ActorRef<T> replyTo, T reply) {
    there.answer(process, () -> replyTo.tell(reply));
  }

  /** The deleted keys after a position whose versions are all earlier than a time. */
  private List<DeletedKey> tombstones(int partition, Blob after, long beforeMillis) {
    List<DeletedKey> found = new ArrayList<>();
    for (Item item : process.cluster().scenario().items()) {
      if (item.partition() != partition || position(item.key()).compareTo(after) <= 0) continue;
      LocalRecord record = process.replica().record(item);
      boolean isOld = record.siblings().latestTime().millis() < beforeMillis;
      if (isOld && isDeleted(record.siblings()))
        found.add(new DeletedKey(entry(item, record), record.policy().replicas()));
    }
    found.sort(Comparator.comparing(each -> position(each.entry().key())));
    return found;
  }

  static Blob position(Key key) {
    return Blob.utf8(key.path());
  }

  private boolean isDeleted(Siblings siblings) {
    return process.has(PlantedFault.CHECK_DELETED_SIBLINGS_SEPARATELY)
        ? siblings.versions().stream().allMatch(version -> Siblings.of(version).isDeleted())
        : siblings.isDeleted();
  }

  static LeafEntry entry(Item item, LocalRecord record) {
    return new LeafEntry(item.key(), EntryDigest.of(item.key(), record.siblings()).digest());
  }
}
