package io.gramme.core.datatypes;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.PendingRemoves;
import io.gramme.core.causality.RequestEntries;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.State;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Expiry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * One map on four replicas, on one thread and from one seed. Messages are late, repeated and
 * reordered, partitions separate the replicas, disks are lost or replaced by backups, and the
 * reaper deletes tombstones. After each step the value must be that of {@link TrueUpdates}.
 */
final class DataTypeSimulation {

  /** An error in the algorithm that the oracle must detect. */
  enum Fault {
    NONE,
    /** The past of a version is pruned, as for ordinary values. */
    PRUNED_PAST,
    /** The past of a version is what the client has read, as for ordinary values. */
    CLIENT_PAST,
    /** A vnode uses its writer id again after it has lost its disk. */
    REUSED_WRITER_ID,
    /** An increment is applied again after a timeout. */
    REPEATED_INCREMENT,
    /** Last-write-wins drops a sibling. */
    LAST_WRITE_WINS,
    /** A replica does not store removes of writes that it has not seen. */
    DROPPED_PENDING_REMOVES,
    /** The remove of a field deletes the pending removes of its elements. */
    PENDING_REMOVES_DELETED_WITH_FIELD,
    /** A key counts as deleted only if each of its siblings is. */
    SEPARATELY_DELETED_SIBLINGS,
    /** A reset only removes the totals that its client has read. */
    NO_FLOORS,
    /** A reset runs although its node could not find the totals that the client has read. */
    OUTDATED_RESET,
    /** A replica applies a reset without the versions that its node has read. */
    RESET_WITHOUT_ITS_READ
  }

  private static final int REPLICAS = 4;

  /** Siblings, and the exact set of updates that they reflect. */
  private record Knowledge(Siblings siblings, Set<Dot> known) {
    static final Knowledge NONE = new Knowledge(Siblings.NONE, Set.of());
  }

  private record Disk(LocalRecord record, Set<Dot> known) {
    static final Disk EMPTY = new Disk(LocalRecord.NONE, Set.of());

    Knowledge shared() {
      return new Knowledge(record.siblings(), known);
    }
  }

  /** An update as its node sends it, with what the client and the node have read. */
  private record Request(
      RandomUpdate expected, Operation sent, Knowledge read, Set<Dot> readByNode) {}

  private static final class Replica {
    final List<Disk> backups = new ArrayList<>(List.of(Disk.EMPTY));
    Disk disk = Disk.EMPTY;
    long incarnation;
    int side;
  }

  private final Random random;
  private final Fault fault;
  private final TrueUpdates truth = new TrueUpdates();
  private final List<Replica> replicas = new ArrayList<>();
  private final List<Knowledge> messages = new ArrayList<>();
  private final List<Knowledge> reads = new ArrayList<>(List.of(Knowledge.NONE));
  private final List<State> states = new ArrayList<>(List.of(State.EMPTY));
  private final List<Request> resets = new ArrayList<>();

  /** Earlier updates have the form of version 0.6.0, and reset nothing. */
  private final int format6Since;

  private int clock;

  DataTypeSimulation(long seed, Fault fault) {
    this.random = new Random(seed);
    this.fault = fault;
    this.format6Since = random.nextInt(3) * 5;
    restartAll();
  }

  DataTypeSimulation run(int steps) {
    for (clock = 0; clock < steps; clock++) step();
    return this;
  }

  /** A state that a replica had at some time. */
  State anyState() {
    return states.get(random.nextInt(states.size()));
  }

  private void step() {
    Replica replica = replicas.get(random.nextInt(REPLICAS));
    Replica other = replicas.get(random.nextInt(REPLICAS));
    boolean isConnected = replica.side == other.side;
    int what = random.nextInt(100);
    if (what < 45) update(replica);
    else if (what < 65 && isConnected) receive(other, replica.disk.shared());
    else if (what < 75) messages.add(replica.disk.shared());
    else if (what < 82 && isConnected && !messages.isEmpty())
      receive(other, messages.get(random.nextInt(messages.size())));
    else if (what < 92) reads.add(merged(replica, isConnected ? other : replica));
    else if (what < 95) separate(replica);
    else if (what < 98) replaceDisk(replica);
    else if (replicas.stream().allMatch(it -> it.side == 0)) reap(replica);
    check(replica);
    check(other);
  }

  private void update(Replica replica) {
    if (!resets.isEmpty() && random.nextInt(6) == 0) {
      Request late = resets.get(random.nextInt(resets.size()));
      if (!late.sent().isRepeatable()) resets.remove(late);
      apply(replica, late);
      return;
    }
    RandomUpdate update =
        random.nextInt(15) == 0 ? RandomUpdate.delete() : new RandomUpdate(random);
    Knowledge read =
        random.nextInt(10) < 6 ? reads.get(random.nextInt(reads.size())) : replica.disk.shared();
    if (!update.operation.isResetting()) {
      apply(replica, new Request(update, update.operation, read, Set.of()));
      return;
    }
    if (clock < format6Since) return;
    Knowledge byNode = merged(replica, replicas.get(random.nextInt(REPLICAS)));
    // It runs at once, or later at any replica, also twice.
    prepared(update, random.nextBoolean() ? byNode : read, byNode)
        .ifPresent(random.nextBoolean() ? resets::add : it -> apply(replica, it));
  }

  private Optional<Request> prepared(RandomUpdate update, Knowledge read, Knowledge byNode) {
    Request plain = new Request(update, update.operation, read, Set.of());
    if (fault == Fault.NO_FLOORS) return Optional.of(plain);
    return Reset.prepare(DataType.MAP, update.operation, read.siblings().seen(), byNode.siblings())
        .map(sent -> new Request(update, sent, read, byNode.known()))
        .or(() -> Optional.of(plain).filter(it -> fault == Fault.OUTDATED_RESET));
  }

  private void apply(Replica replica, Request request) {
    RandomUpdate expected = request.expected();
    Knowledge read = request.read();
    Siblings carried = Reset.of(request.sent()).read();
    if (!carried.isEmpty() && fault != Fault.RESET_WITHOUT_ITS_READ)
      receive(replica, new Knowledge(carried, request.readByNode()));
    LocalRecord before = replica.disk.record();
    HybridTime now =
        HybridTime.ofMillis(clock + random.nextInt(10))
            .atLeastAfter(before.siblings().latestTime());
    VersionVector seen = read.siblings().seen();
    var written =
        before.update(
            new LocalRecord.Update(
                DataType.MAP,
                sentTwice(request.sent()).toEdit(seen),
                seen,
                now,
                dot -> RequestEntries.NONE,
                Expiry.NEVER,
                Long.MAX_VALUE,
                clock >= format6Since),
            replica.incarnation,
            random::nextLong);
    Version version = written.version();
    Set<Dot> past = replica.disk.known();
    truth.add(version, expected, past, read.known(), clock < format6Since);
    assertThat(version.time()).isGreaterThan(truth.latest(past));
    Set<Dot> known = new HashSet<>(past);
    known.add(version.dot());
    LocalRecord after = withFault(written.record(), before, version, seen);
    replica.disk = new Disk(withPendingRemoves(after, expected), known);
  }

  private LocalRecord withPendingRemoves(LocalRecord after, RandomUpdate update) {
    return switch (fault) {
      case DROPPED_PENDING_REMOVES -> PendingRemoves.drop(after, path -> true);
      case PENDING_REMOVES_DELETED_WITH_FIELD -> PendingRemoves.drop(after, update::isBelowRemoved);
      default -> after;
    };
  }

  private Operation sentTwice(Operation operation) {
    if (fault != Fault.REPEATED_INCREMENT || !(operation instanceof Operation.UpdateMap map))
      return operation;
    Map<Field, Operation> twice = new TreeMap<>(map.updated());
    twice.replaceAll((field, nested) ->
        nested instanceof Operation.Increment it
            ? new Operation.Increment(2 * it.amount())
            : nested);
    return new Operation.UpdateMap(new TreeMap<>(twice), map.removed(), map.reset());
  }

  private LocalRecord withFault(
      LocalRecord after, LocalRecord before, Version version, VersionVector seen) {
    VersionVector past =
        switch (fault) {
          case PRUNED_PAST -> version.past().pruned(2);
          case CLIENT_PAST -> seen;
          default -> version.past();
        };
    if (past.equals(version.past()) || past.covers(version.dot())) return after;
    Version changed = new Version(version.dot(), version.time(), past, version.payload());
    Siblings siblings = before.siblings().merge(Siblings.of(changed));
    return new LocalRecord(siblings, after.dots(), after.policy());
  }

  private void receive(Replica replica, Knowledge sent) {
    Set<Dot> known = new HashSet<>(replica.disk.known());
    known.addAll(sent.known());
    LocalRecord merged = replica.disk.record().merge(overTheWire(sent.siblings()));
    replica.disk = new Disk(fault == Fault.LAST_WRITE_WINS ? merged.newestOnly() : merged, known);
  }

  private static Knowledge merged(Replica one, Replica two) {
    Set<Dot> known = new HashSet<>(one.disk.known());
    known.addAll(two.disk.known());
    Siblings merged = one.disk.record().siblings().merge(two.disk.record().siblings());
    return new Knowledge(merged, known);
  }

  /** Makes a backup, and begins or ends a partition of the network. */
  private void separate(Replica replica) {
    replica.backups.add(replica.disk);
    boolean isSeparated = replicas.stream().anyMatch(it -> it.side != 0);
    for (Replica it : replicas) it.side = isSeparated ? 0 : random.nextInt(2);
  }

  /** The disk is empty or a backup. Its store starts a new incarnation. */
  private void replaceDisk(Replica replica) {
    replica.disk = replica.backups.get(random.nextInt(replica.backups.size()));
    if (fault != Fault.REUSED_WRITER_ID) replica.incarnation = random.nextLong();
  }

  /** All replicas agree on a deleted key, no message is under way, and the reaper deletes it. */
  private void reap(Replica replica) {
    for (Replica it : replicas) receive(replica, it.disk.shared());
    Knowledge all = replica.disk.shared();
    apply(replica, prepared(RandomUpdate.delete(), all, all).orElseThrow());
    assertThat(replica.disk.record().siblings().isDeleted()).isTrue();
    restartAll();
  }

  private void restartAll() {
    messages.clear();
    resets.clear();
    replicas.clear();
    for (int i = 0; i < REPLICAS; i++) {
      replicas.add(new Replica());
      replicas.get(i).incarnation = random.nextLong();
    }
  }

  private void check(Replica replica) {
    Siblings siblings = replica.disk.record().siblings();
    State state = siblings.state();
    states.add(state);
    Map<List<String>, String> expected = truth.value(replica.disk.known());
    Map<List<String>, String> shown = TrueUpdates.shownBy(state);
    assertThat(truth.wrongCount(shown.remove(TrueUpdates.COUNTER), replica.disk.known())).isEmpty();
    assertThat(shown).isEqualTo(expected);
    assertThat(isDeleted(siblings)).isEqualTo(!siblings.isEmpty() && expected.isEmpty());
    assertThat(siblings.versions().stream().map(version -> version.dot().writerId()))
        .doesNotHaveDuplicates();
    long seen = state.seen().entries().stream().mapToLong(VersionVector.Entry::counter).sum();
    assertThat(replica.disk.known()).hasSize((int) seen).allMatch(state.seen()::covers);
  }

  private boolean isDeleted(Siblings siblings) {
    return fault == Fault.SEPARATELY_DELETED_SIBLINGS
        ? siblings.versions().stream().allMatch(it -> Siblings.of(it).isDeleted())
        : siblings.isDeleted();
  }

  private static Siblings overTheWire(Siblings siblings) {
    ByteWriter out = ByteWriter.growing(64);
    siblings.writeTo(out);
    return Siblings.readFrom(ByteReader.of(out.toByteArray()));
  }
}
