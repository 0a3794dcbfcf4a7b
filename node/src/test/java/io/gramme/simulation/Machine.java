package io.gramme.simulation;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.storage.Loss;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.records.ContinuityPermit;
import io.gramme.storage.records.StoredCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** What outlives a process: the data directory, the clock and the address. */
public final class Machine {

  private static final int TORN_LOGS_PER_MILLE = 100;

  public final NodeId id;
  public final World world;
  public final Hardware hardware = new Hardware();
  public final DiskFaults disks;

  final Journal journal;
  final MachineClock clock;
  final Address address;
  Directory directory;

  private Optional<NodeProcess> process = Optional.empty();
  private int startCount;
  private boolean isRetired;
  private boolean isRemoved;

  Machine(World world, NodeId id, Ring ring, BucketCatalog catalog) {
    this.world = world;
    this.id = id;
    this.journal = new Journal(this, ring, catalog);
    this.clock = new MachineClock(this);
    this.address = new Address(this);
    this.disks = new DiskFaults(this);
    this.directory = Directory.empty(this);
    directory.filledReplicas = FilledReplicas.of(catalog, RaisedReplicas.NONE);
  }

  public Ring ring() {
    return journal.ring();
  }

  public List<RingVersion> ringHistory() {
    return journal.ringHistory();
  }

  public BucketCatalog catalog() {
    return journal.catalog();
  }

  public long wallMillis() {
    return clock.wallMillis();
  }

  public int startCount() {
    return startCount;
  }

  public Optional<NodeProcess> process() {
    return process;
  }

  /** Passes an event to the process that runs at this moment. */
  public void deliver(Consumer<NodeProcess> event) {
    process.ifPresent(it -> it.receive(() -> event.accept(it)));
  }

  /** Whether the process runs and responds. */
  public boolean isAwake() {
    return process.isPresent() && !process.get().isPaused();
  }

  /** Whether both machines respond, and can send to each other. */
  public boolean isJoinedTo(Machine other) {
    return isAwake() && other.isAwake() && world.network.joins(id, other.id);
  }

  public boolean isInService() {
    return !isRemoved && !isRetired;
  }

  public boolean isParticipant() {
    return isInService() && ring().participants().contains(id);
  }

  public boolean isRemoved() {
    return isRemoved;
  }

  /** Whether all its replicas vote. */
  public boolean votes() {
    return !isRemoved && process.filter(it -> it.replica.votes()).isPresent();
  }

  /** Whether the disk has a permit, without which no voter entry counts. */
  public boolean mayVote() {
    return permitId() != ContinuityPermit.NONE && !isDamaged();
  }

  public long permitId() {
    return isRemoved ? ContinuityPermit.NONE : directory.records.permit.id();
  }

  boolean lacksVotes() {
    return disks.lacksVotes();
  }

  /** Whether the disk has damaged records. */
  public boolean isDamaged() {
    return directory.records.disk.isDamaged();
  }

  /** The record of a key, with the writes that wait for the disk. A damaged one counts as none. */
  public LocalRecord record(Key key) {
    byte[] place = world.decoded.placeOf(key, ring());
    return process.isEmpty() || isRemoved
        ? writtenRecord(key)
        : decoded(place, process.get().replica.disk.writer.get(place));
  }

  /** The record of a key after a kill. */
  public LocalRecord writtenRecord(Key key) {
    if (isRemoved) return LocalRecord.NONE;
    byte[] place = world.decoded.placeOf(key, ring());
    return decoded(place, directory.records.disk.get(place));
  }

  /** The record of a key that no loss of power can take. */
  public LocalRecord syncedRecord(Key key) {
    byte[] place = world.decoded.placeOf(key, ring());
    return decoded(place, directory.records.disk.getSynced(place));
  }

  private LocalRecord decoded(byte[] place, Optional<byte[]> value) {
    return value
        .flatMap(it -> world.decoded.of(place, it))
        .map(StoredCopy::record)
        .orElse(LocalRecord.NONE);
  }

  /** All hints, with the writes that wait for the disk. */
  public List<StoredCopy> hints() {
    Disk disk = directory.hints.disk;
    if (isRemoved || !hasPendingHints()) return List.of();
    List<StoredCopy> hints = new ArrayList<>();
    Engine.EntryVisitor visitor =
        (key, value) -> {
          world.decoded.of(key, value).ifPresent(hints::add);
          return true;
        };
    if (process.isEmpty()) disk.scan(StoredCopy.firstHint(), StoredCopy.endOfHints(), visitor);
    else
      process
          .get()
          .hints
          .disk
          .writer
          .scan(StoredCopy.firstHint(), StoredCopy.endOfHints(), visitor);
    return hints;
  }

  /** The record in the hint of a key for one target. */
  public LocalRecord hint(NodeId target, Key key) {
    for (StoredCopy hint : hints())
      if (hint.key().equals(key) && hint.target().equals(Optional.of(target))) return hint.record();
    return LocalRecord.NONE;
  }

  /** Whether the machine stores hints or range repairs. */
  public boolean hasPendingHints() {
    Disk disk = directory.hints.disk;
    return disk.has(EntryKind.HINT)
        || disk.has(EntryKind.PENDING_REPAIR)
            && process.filter(it -> it.hints.hasRepaired()).isEmpty()
        || process.filter(it -> it.hints.disk.isBusy()).isPresent();
  }

  /** Whether it is a replica that has started with a possible loss, and not compared its data. */
  public boolean owesFullRepair() {
    return isParticipant()
        && directory.records.owesRepairOfThisStart()
        && IntStream.range(0, ring().partitions())
            .anyMatch(partition -> ring().rank(partition, id) < ring().version().replicas());
  }

  /** The versions of all hints for a key. */
  public Siblings hinted(Key key) {
    Siblings all = Siblings.NONE;
    for (StoredCopy hint : hints())
      if (hint.key().equals(key)) all = all.merge(hint.record().siblings());
    return all;
  }

  /** The replaced records and hints that a loss of power can bring back. */
  public List<StoredCopy> replacedCopies() {
    List<StoredCopy> all = directory.records.disk.replacedCopies();
    all.addAll(directory.hints.disk.replacedCopies());
    return all;
  }

  void start() {
    if (process.isPresent() || !isInService()) return;
    world.note(() -> id + " starts");
    world.disturbances.add();
    if (directory.records.isSuspect())
      losing(Loss.EARLIER_DAMAGE, () -> directory.records.apply(Loss.EARLIER_DAMAGE));
    directory.records.open();
    directory.hints.open();
    startCount++;
    clock.onStart();
    address.onStart();
    process = Optional.of(new NodeProcess(this));
    process.get().begin();
  }

  /** Ends the process, and starts another after a time. */
  public void crash(boolean losesPower, long downMillis) {
    if (process.isEmpty() || isRemoved) return;
    world.count(losesPower ? Event.POWER_LOSSES : Event.KILLS, id);
    Loss loss = losesPower ? Loss.POWER_LOSS : Loss.KILL;
    losing(
        loss,
        () -> {
          end();
          if (losesPower)
            world.count(
                Event.LOST_BATCHES,
                directory.records.disk.losePower() + directory.hints.disk.losePower());
          directory.apply(loss);
        });
    if (losesPower && world.random.chance(TORN_LOGS_PER_MILLE)) tearLog();
    world.timeline.after(downMillis, this::start);
  }

  /**
   * The log ends with a write of its full length, of which a part has not reached the disk. A start
   * cannot tell that from a damaged synced write. A shorter or padded end is a lost batch.
   */
  private void tearLog() {
    world.count(Event.TORN_LOGS, id);
    losing(Loss.CHANGED_LAST_WRITE, () -> directory.records.apply(Loss.CHANGED_LAST_WRITE));
  }

  /** Writes all that waits, and ends the process. */
  void stop() {
    if (process.isEmpty()) return;
    world.count(Event.CLEAN_STOPS, id);
    process.get().replica.disk.close();
    process.get().hints.disk.close();
    end();
  }

  /** The operator stops a node that has left. It keeps its disk, and may join again. */
  void retire() {
    stop();
    isRetired = true;
  }

  void startToJoin(Ring ring, BucketCatalog catalog) {
    isRetired = false;
    start();
    journal.learn(ring);
    journal.learn(catalog);
  }

  /** The ring gives the machine up. Its data counts as lost, also if its process keeps running. */
  void remove(boolean keepsRunning) {
    disks.losingDisk(
        Loss.LOST_DATABASE,
        () -> {
          isRemoved = true;
          if (keepsRunning) return;
          end();
          directory = Directory.empty(this);
        });
  }

  /** Runs a fault, and shows the observers the data before and after it. */
  void losing(Loss loss, Runnable fault) {
    world.observers.beforeLoss(this, loss);
    fault.run();
    world.observers.afterLoss(this, loss);
  }

  void end() {
    world.disturbances.add();
    process.ifPresent(NodeProcess::end);
    process = Optional.empty();
  }
}
