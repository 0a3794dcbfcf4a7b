package io.gramme.simulation;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Payload;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.VnodeProtocol.Reason;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The vnodes of one process: the real record rules with a simulated disk. */
final class Replica {

  /** The largest difference between two clocks at which a deadline is still valid. */
  static final long CLOCK_TOLERANCE_MILLIS = 2_000;

  private final NodeProcess process;
  private final RecordRules rules;

  Replica(NodeProcess process, RecordRules rules) {
    this.process = process;
    this.rules = rules;
  }

  /** Receives the stored versions, and whether "not found" is reliable. */
  interface FoundListener {
    void found(Siblings siblings, boolean isVerified);
  }

  void get(Item item, long deadline, FoundListener found, Consumer<Reason> refused) {
    boolean isVerified = process.machine().verified().isVerified(item.partition());
    if (isExpired(deadline)) refused.accept(Reason.DEADLINE_PASSED);
    else found.found(record(item).siblings(), isVerified);
  }

  /** Receives the result of a request to create a version. */
  interface Creation {
    void created(Siblings siblings);

    void laterVersionFound(HybridTime time);

    void refused(Reason why);
  }

  /** Creates and stores a version. */
  void createVersion(CreateVersion create, Creation result) {
    process.clock().observe(create.identity().time());
    Consumer<Reason> refused = result::refused;
    if (isExpired(create.deadlineMillis())) {
      refused.accept(Reason.DEADLINE_PASSED);
      return;
    }
    Item item = process.cluster().itemOf(create.key());
    StoredReplica slot = process.machine().slot(item);
    LocalRecord before = slot.record();
    var source = source(create.identity(), before, slot.incarnation());
    Change change =
        rules.createVersion(
            before, seen(create, before.siblings()), create.payload(), create.policy(), source);
    if (change instanceof Change.Refuse refusal) {
      refused.accept(refusal.why());
      return;
    }
    if (change instanceof Change.AskForLaterTime later) {
      result.laterVersionFound(later.stored());
      return;
    }
    Optional<WriteFailure> refusal = slot.refusal();
    if (refusal.isPresent()) {
      refused.accept(reason(refusal.get()));
      return;
    }
    LocalRecord stored = ((Change.Store) change).record();
    LocalRecord record =
        process.has(PlantedFault.IGNORE_FORMER_REPLICAS)
            ? stored.withPolicy(create.policy())
            : stored;
    recordVersion(item, create.payload(), create.seen(), source, before, record);
    store(slot, record, create.durability(), () -> result.created(record.siblings()), refused);
  }

  /** The versions that the client has read, or too many with a planted fault. */
  private VersionVector seen(CreateVersion create, Siblings before) {
    boolean coversTooMuch = process.has(PlantedFault.BLIND_WRITE_COVERS_A_TOMBSTONE_BESIDE_A_VALUE);
    return coversTooMuch && create.seen().isEmpty() ? tombstones(before).seen() : create.seen();
  }

  /** What makes a new version unique. With a planted fault, a copy is not known as one. */
  VersionSource source(WriteIdentity identity, LocalRecord before, long incarnation) {
    HybridTime stored = before.siblings().latestTime();
    WriteIdentity used =
        process.has(PlantedFault.EACH_COPY_HAS_ITS_OWN_IDENTITY)
            ? WriteIdentity.first(
                process.clock().now().atLeastAfter(stored), process.random().bits())
            : identity;
    return new VersionSource(
        used, process.machine().wallMillis(), incarnation, process.random()::bits);
  }

  /** Records a new version in the oracle, unless the record had a copy of the request before. */
  void recordVersion(
      Item item,
      Payload payload,
      VersionVector seen,
      VersionSource source,
      LocalRecord before,
      LocalRecord after) {
    KeyHistory history = process.oracleOf(item);
    ClientRequest request = history.requests().of(payload);
    if (after.dots().equals(before.dots())) {
      process.note(item, "already has request", request.number());
      return;
    }
    Dot dot = new Dot(after.dots().writerId(), after.dots().counter());
    // Last-write-wins discards a late copy at once.
    HybridTime time = source.identity().time().atLeastAfter(seen.latestTime());
    Version version =
        after.siblings().versions().stream()
            .filter(it -> it.dot().equals(dot))
            .findFirst()
            .orElseGet(() -> new Version(dot, time, seen, payload));
    process.note(
        item,
        "makes, for request, at",
        history.writes(),
        request.number(),
        version.time().millis());
    history.created(request, version, before.siblings().asOf(source.wallMillis()));
  }

  /** Merges the versions of another replica. */
  void merge(
      Item item,
      Siblings siblings,
      ReplicationPolicy policy,
      MergeCause cause,
      Durability durability,
      long deadline,
      Runnable stored,
      Consumer<Reason> refused) {
    process.clock().observe(siblings.latestTime());
    if (isExpired(deadline)) {
      refused.accept(Reason.DEADLINE_PASSED);
      return;
    }
    StoredReplica slot = process.machine().slot(item);
    LocalRecord before = slot.record();
    LocalRecord merged = ((Change.Store) rules.merge(before, siblings, policy, cause)).record();
    boolean dropsTombstones = process.has(PlantedFault.MERGE_DROPS_A_TOMBSTONE);
    LocalRecord after = dropsTombstones ? withoutTombstonesBesideValues(merged) : merged;
    process.note(
        item,
        "holds, because of",
        cause.name(),
        process.oracleOf(item).numbersOf(after.siblings()));
    process.oracleOf(item).checkClaims(after.siblings(), after.siblings().seen());
    store(slot, after, durability, stored, refused);
  }

  LocalRecord record(Item item) {
    return process.machine().slot(item).record();
  }

  /** Syncs the tombstones that match these entries exactly, and returns them. */
  void confirm(
      List<LeafEntry> entries,
      long deadline,
      Consumer<List<LeafEntry>> confirmed,
      Consumer<Reason> refused) {
    forEachMatching(
        entries,
        deadline,
        (slot, ended) -> slot.put(slot.record(), Durability.SYNC, ended),
        confirmed,
        refused);
  }

  /** Reaps the tombstones that match these entries exactly. */
  void forget(List<LeafEntry> entries, long deadline, Runnable reaped, Consumer<Reason> refused) {
    forEachMatching(
        entries,
        deadline,
        (slot, ended) -> slot.delete(Durability.OS, ended),
        gone -> reaped.run(),
        refused);
  }

  private void forEachMatching(
      List<LeafEntry> entries,
      long deadline,
      BiConsumer<StoredReplica, WriteListener> action,
      Consumer<List<LeafEntry>> done,
      Consumer<Reason> refused) {
    if (isExpired(deadline)) {
      refused.accept(Reason.DEADLINE_PASSED);
      return;
    }
    List<LeafEntry> stored = new ArrayList<>();
    List<LeafEntry> pending = new ArrayList<>();
    for (LeafEntry entry : entries) {
      Item item = process.cluster().itemOf(entry.key());
      if (record(item).siblings().isDeleted() && Reaper.entry(item, record(item)).equals(entry))
        pending.add(entry);
    }
    if (pending.isEmpty()) done.accept(List.of());
    for (LeafEntry entry : List.copyOf(pending)) {
      Item item = process.cluster().itemOf(entry.key());
      Runnable end =
          () -> {
            pending.remove(entry);
            if (pending.isEmpty()) done.accept(List.copyOf(stored));
          };
      action.accept(
          process.machine().slot(item),
          listener(
              () -> {
                stored.add(entry);
                end.run();
              },
              why -> end.run()));
    }
  }

  private static WriteListener listener(Runnable stored, Consumer<WriteFailure> failed) {
    return new WriteListener() {
      @Override
      public void stored() {
        stored.run();
      }

      @Override
      public void failed(WriteFailure why) {
        failed.accept(why);
      }
    };
  }

  private void store(
      StoredReplica slot,
      LocalRecord record,
      Durability durability,
      Runnable stored,
      Consumer<Reason> refused) {
    acknowledging(stored, refused, listener -> slot.put(record, durability, listener));
  }

  /** Writes, and responds after the write. */
  void acknowledging(Runnable stored, Consumer<Reason> refused, Consumer<WriteListener> write) {
    boolean tooEarly = process.has(PlantedFault.ACKNOWLEDGE_BEFORE_STORING);
    if (tooEarly) stored.run();
    write.accept(
        listener(
            () -> {
              if (!tooEarly) stored.run();
            },
            why -> refused.accept(reason(why))));
  }

  boolean isExpired(long deadline) {
    return process.machine().wallMillis() > deadline + CLOCK_TOLERANCE_MILLIS;
  }

  private static Siblings tombstones(Siblings siblings) {
    return new Siblings(siblings.versions().stream().filter(Version::isTombstone).toList());
  }

  private static LocalRecord withoutTombstonesBesideValues(LocalRecord record) {
    Siblings values = new Siblings(record.siblings().values().toList());
    return values.isEmpty() ? record : new LocalRecord(values, record.dots(), record.policy());
  }

  static Reason reason(WriteFailure why) {
    return switch (why) {
      case OVERLOADED -> Reason.OVERLOADED;
      case DISK_FULL -> Reason.DISK_FULL;
      default -> Reason.STORE_FAILED;
    };
  }
}
