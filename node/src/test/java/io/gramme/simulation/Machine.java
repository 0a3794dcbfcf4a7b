package io.gramme.simulation;

import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.OwnDisk;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.SimulatedAddresses;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.PeerClock;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.SteadyClock;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingId;
import io.gramme.replica.hints.RangeRepairPlan.Range;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.simulation.Properties.Setting;
import io.gramme.storage.records.HintStore.Hint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The parts of a node that survive its process: its id, disks and clock. */
final class Machine implements OwnDisk {

  private static final long MAX_DRIFT_MILLIS = 10_000;
  private static final long JUMP_TIMEOUT_MILLIS = 60_000;

  private final NodeId id;
  private final Cluster cluster;
  private final RandomSource random;
  private final Disk<Integer, LocalRecord> records;
  private final Disk<HintKey, Hint> hints;
  private final Disk<Range, Boolean> rangeRepairs;
  private final Indexes indexes;
  private final Deque<Runnable> delayed = new ArrayDeque<>();

  /** The running process, or none. */
  private List<NodeProcess> process = List.of();

  /**
   * The bucket properties that it has received. They are journalled, so only a new disk loses them.
   */
  private final TreeMap<String, Setting> settings = new TreeMap<>();

  private boolean isPaused;
  private boolean isFull;
  private boolean isSlow;
  private int failuresPerMille;
  private long skewMillis;
  private long jumpMillis;
  private final ClockFile clockFile = new ClockFile();
  private SteadyClock clock;

  /** The id and the current address, which each start sends to the other nodes. */
  private NodeDescriptor descriptor;

  private List<String> seeds = List.of();
  private final SimulatedAddresses addresses;
  private long incarnation;
  private long hintIncarnation;
  private VerifiedReplicas verified = VerifiedReplicas.allVerified();
  private int wipes;
  private long wipedMillis = -1;
  private boolean closedCleanly;
  private ReapMark mark = ReapMark.NEW;
  private Optional<Copy> copy = Optional.empty();
  private boolean hasOldDisk;

  /** The content of the disks at one time. */
  private record Copy(
      TreeMap<Integer, LocalRecord> records,
      TreeMap<HintKey, Hint> hints,
      TreeMap<Range, Boolean> rangeRepairs,
      ReapMark mark) {}

  Machine(NodeId id, Cluster cluster, RandomSource random) {
    this.id = id;
    this.cluster = cluster;
    this.random = random;
    this.records = new Disk<>(new RecordEnvironment(), random.split());
    this.hints = new Disk<>(new HintEnvironment(), random.split());
    this.rangeRepairs = new Disk<>(new RepairEnvironment(), random.split());
    this.indexes = new Indexes(this, cluster);
    this.clock = newClock();
    this.descriptor = descriptor(id, firstAddress(id), 0);
    List<NodeDescriptor> founders =
        cluster.scenario().nodes().stream().map(it -> descriptor(it, firstAddress(it), 0)).toList();
    this.addresses = new SimulatedAddresses(cluster.scenario().ring().version(), founders);
  }

  private static String firstAddress(NodeId id) {
    return id + ":0";
  }

  private static NodeDescriptor descriptor(NodeId id, String address, long starts) {
    return new NodeDescriptor(id, 100, "", address, "disk of " + id, starts);
  }

  private SteadyClock newClock() {
    SteadyClock.Sources sources =
        new SteadyClock.Sources(
            this::machineMillis,
            cluster.timeline()::nowMillis,
            () -> OptionalLong.of(cluster.timeline().nowMillis()),
            this::peerClocks);
    return new SteadyClock(sources, clockFile, MAX_DRIFT_MILLIS, JUMP_TIMEOUT_MILLIS);
  }

  /** A file of the data directory. No fault damages it. */
  private static final class ClockFile implements SteadyClock.Memory {

    private OptionalLong offset = OptionalLong.empty();

    @Override
    public OptionalLong offsetMillis() {
      return offset;
    }

    @Override
    public boolean isNew() {
      return offset.isEmpty();
    }

    @Override
    public void store(long offsetMillis) {
      offset = OptionalLong.of(offsetMillis);
    }
  }

  private List<PeerClock> peerClocks() {
    return cluster.machines().stream()
        .filter(peer -> peer != this && peer.isAwake())
        .filter(peer -> cluster.network().joins(id, peer.id))
        .map(
            peer ->
                new PeerClock(
                    peer.machineMillis() - cluster.timeline().nowMillis(), peer.clock.jumpMillis()))
        .toList();
  }

  NodeId id() {
    return id;
  }

  Disk<Integer, LocalRecord> records() {
    return records;
  }

  Indexes indexes() {
    return indexes;
  }

  /** The time that the process uses. */
  long wallMillis() {
    long millis =
        cluster.has(PlantedFault.FOLLOW_MACHINE_CLOCK) ? machineMillis() : clock.getAsLong();
    cluster.onClockRead(millis);
    return millis;
  }

  /** The time of the machine's clock. */
  private long machineMillis() {
    return cluster.trueMillis() + skewMillis + jumpMillis;
  }

  void checkClock() {
    clock.check().ifPresent(message -> cluster.trace().note(Trace.EVERYTHING, id + ": " + message));
  }

  boolean isClockUncertain() {
    return clock.isUncertain() && !cluster.has(PlantedFault.FOLLOW_MACHINE_CLOCK);
  }

  /** The id and the current address of the node. */
  NodeDescriptor descriptor() {
    return descriptor;
  }

  String address() {
    return descriptor.http();
  }

  /** The stored addresses of the other nodes. */
  SimulatedAddresses addresses() {
    return addresses;
  }

  /** The addresses at which the process looks for missing members. */
  List<String> seeds() {
    return seeds;
  }

  Disk<HintKey, Hint> hints() {
    return hints;
  }

  /** The recorded range repairs. */
  Disk<Range, Boolean> rangeRepairs() {
    return rangeRepairs;
  }

  /** The bucket properties by bucket. */
  Map<String, Setting> settings() {
    return settings;
  }

  /** The number of replicas of a key in this machine's settings. */
  int replicas(Item item) {
    Setting setting = settings.get(item.settings().bucket());
    return setting == null ? item.settings().replicas() : setting.replicas();
  }

  /** This machine's replica of a key. */
  StoredReplica slot(Item item) {
    return new StoredReplica(records, item.number(), incarnation);
  }

  /** The current incarnation of the hint database. */
  long hintIncarnation() {
    return hintIncarnation;
  }

  /** The replicas whose "not found" is reliable. */
  VerifiedReplicas verified() {
    return verified;
  }

  /** The number of times that this machine got a new disk. */
  int wipes() {
    return wipes;
  }

  /** The time of the last new disk; -1 if there was none. */
  long wipedMillis() {
    return wipedMillis;
  }

  /** The versions of all hints for a key. */
  Siblings hinted(Item item) {
    return hinted(item, hints.seen());
  }

  private static Siblings hinted(Item item, Map<HintKey, Hint> all) {
    Siblings hinted = Siblings.NONE;
    for (Map.Entry<HintKey, Hint> hint : all.entrySet()) {
      if (hint.getKey().item() == item.number())
        hinted = hinted.merge(hint.getValue().record().siblings());
    }
    return hinted;
  }

  /** All versions of a key on this machine, in records and hints. */
  Siblings holds(Item item) {
    return remains(records.seen(), hints.seen()).siblings(item);
  }

  /** All versions of a key that this machine has, or may have after a power failure. */
  List<Siblings> mayRecover(Item item) {
    List<Siblings> all = new ArrayList<>(List.of(holds(item)));
    records.anyAt(item.number()).forEach(record -> all.add(record.siblings()));
    for (NodeId target : cluster.scenario().nodes()) {
      hints
          .anyAt(new HintKey(target, item.number()))
          .forEach(it -> all.add(it.record().siblings()));
    }
    return all;
  }

  private static Oracle.Remains remains(
      Map<Integer, LocalRecord> records, Map<HintKey, Hint> hints) {
    return item ->
        records.getOrDefault(item.number(), LocalRecord.NONE).siblings().merge(hinted(item, hints));
  }

  /**
   * Whether range repairs are pending. A completed one whose deletion is not on disk is repeated
   * after a restart.
   */
  boolean hasRangeRepairs() {
    return process.stream().anyMatch(one -> !one.hints().rangeRepairs().byTarget().isEmpty());
  }

  boolean isUp() {
    return !process.isEmpty();
  }

  boolean isPaused() {
    return isPaused;
  }

  /** Whether the process runs and responds. */
  boolean isAwake() {
    return isUp() && !isPaused;
  }

  /** Whether writes are fast and never fail. */
  boolean hasGoodDisk() {
    return failuresPerMille == 0 && !isSlow;
  }

  boolean isFull() {
    return isFull;
  }

  // Messages to the process.

  /** Delivers a message to the process that runs on arrival. */
  void deliver(Consumer<NodeProcess> message) {
    for (NodeProcess receiver : process) deliver(receiver, () -> message.accept(receiver));
  }

  /**
   * Delivers a message to one process, not to a later one. A paused process receives it when it
   * continues.
   */
  void deliver(NodeProcess receiver, Runnable message) {
    if (!process.contains(receiver)) return;
    if (isPaused) delayed.add(() -> deliver(receiver, message));
    else message.run();
  }

  // Faults of the machine.

  void start() {
    if (isUp()) return;
    if (!closedCleanly && !cluster.has(PlantedFault.REUSE_DOT_AFTER_LOST_TAIL)
        || incarnation == 0) {
      incarnation = freshIncarnation();
      hintIncarnation = freshIncarnation();
    }
    closedCleanly = false;
    descriptor = descriptor(id, address(), descriptor.startCount() + 1);
    seeds = cluster.addresses();
    clock = newClock();
    cluster.trace().note(Trace.EVERYTHING, "starts", id);
    NodeProcess started = new NodeProcess(this, cluster, random.split());
    process = List.of(started);
    started.begin();
  }

  void pause() {
    if (!isAwake()) return;
    cluster.trace().note(Trace.EVERYTHING, "is paused", id);
    isPaused = true;
  }

  void resume() {
    if (!isPaused) return;
    cluster.trace().note(Trace.EVERYTHING, "goes on", id);
    isPaused = false;
    List<Runnable> missed = new ArrayList<>(delayed);
    delayed.clear();
    missed.forEach(Runnable::run);
  }

  /**
   * Kills the process. Written data stays. It has no effect if it would lose an acknowledged write.
   */
  void crash() {
    if (!isUp() || !survives(records.written(), hints.written())) return;
    cluster.trace().note(Trace.EVERYTHING, "is killed", id);
    end();
    records.crash(random.chance(500));
    hints.crash(random.chance(500));
    rangeRepairs.crash(random.chance(500));
  }

  /**
   * The power fails, and the latest unsynced changes are lost. It has no effect if it would lose an
   * acknowledged write.
   */
  void losePower() {
    int left = random.between(0, records.unsynced());
    int leftOfHints = random.between(0, hints.unsynced());
    if (!survives(records.after(left), hints.after(leftOfHints))) return;
    int lost = records.unsynced() + hints.unsynced() - left - leftOfHints;
    cluster.trace().note(Trace.EVERYTHING, "loses its power and changes", id, lost);
    end();
    cluster.oracle().onLoss(id);
    records.losePower(left);
    hints.losePower(leftOfHints);
    rangeRepairs.losePower(random.between(0, rangeRepairs.unsynced()));
    closedCleanly = false;
  }

  private boolean survives(Map<Integer, LocalRecord> recordsLeft, Map<HintKey, Hint> hintsLeft) {
    return cluster.oracle().survives(id, remains(recordsLeft, hintsLeft));
  }

  void stopCleanly() {
    if (!isUp()) return;
    cluster.trace().note(Trace.EVERYTHING, "is stopped", id);
    end();
    records.close();
    hints.close();
    rangeRepairs.close();
    closedCleanly = true;
  }

  /** Installs a new disk. It has no effect if it would lose an acknowledged write. */
  void wipe() {
    if (!cluster.oracle().survives(id, item -> Siblings.NONE)) return;
    cluster.trace().note(Trace.EVERYTHING, "is wiped", id);
    loseEverything();
  }

  private void loseEverything() {
    end();
    cluster.oracle().beforeWipe(id);
    records.wipe();
    hints.wipe();
    rangeRepairs.wipe();
    settings.clear();
    for (Item item : cluster.scenario().items()) cluster.oracle().of(item).wiped(id);
    wipes++;
    wipedMillis = cluster.timeline().nowMillis();
    boolean isVerified = cluster.has(PlantedFault.WIPED_REPLICA_IS_VERIFIED);
    verified = isVerified ? VerifiedReplicas.allVerified() : VerifiedReplicas.noneVerified();
    closedCleanly = false;
    mark = ReapMark.NEW;
    hasOldDisk = false;
  }

  /**
   * Copies the disk, or restores a copy from before a tombstone was reaped. It does not restore
   * while other nodes lack data: nodes with the only copy keep it, deleted or not.
   */
  void exchangeDisk() {
    if (copy.isEmpty()) {
      copy =
          Optional.of(new Copy(records.written(), hints.written(), rangeRepairs.written(), mark));
      return;
    }
    Copy old = copy.get();
    boolean isOld =
        cluster.machines().stream().anyMatch(it -> old.mark().isOlderThan(it.mark().agreed()));
    boolean areOthersVerified =
        cluster.network().isWhole()
            && cluster.machines().stream()
                .allMatch(it -> it == this || it.isAwake() && !it.isEmptied());
    boolean isSafe = cluster.oracle().survives(id, item -> Siblings.NONE);
    if (!isOld || !areOthersVerified || !isSafe) return;
    cluster.trace().note(Trace.EVERYTHING, "has its old disk again", id);
    end();
    cluster.oracle().onLoss(id);
    records.replace(old.records());
    hints.replace(old.hints());
    rangeRepairs.replace(old.rangeRepairs());
    mark = old.mark();
    copy = Optional.empty();
    closedCleanly = false;
    hasOldDisk = true;
    start();
  }

  /** The response to a probe of another node. */
  ProbeAnswer probeAnswer() {
    return new ProbeAnswer(
        id,
        1,
        "",
        "",
        0,
        "",
        "",
        1,
        RingId.NONE,
        FormatVersions.OURS,
        "",
        Set.of(),
        mark,
        isEmptied());
  }

  @Override
  public ReapMark mark() {
    return mark;
  }

  @Override
  public boolean isEmptied() {
    if (wipes == 0) return false;
    return cluster.scenario().items().stream()
        .filter(item -> !verified.isVerified(item.partition()))
        .anyMatch(item -> cluster.replicasOf(item).contains(id));
  }

  @Override
  public boolean isParticipant() {
    return true;
  }

  @Override
  public boolean hasAcknowledgedWrites() {
    return false;
  }

  @Override
  public void serve() {}

  @Override
  public void follow(ReapMark higher) {
    mark = mark.merge(higher);
  }

  @Override
  public void setAside(String why) {
    cluster.trace().note(Trace.EVERYTHING, "sets its data aside", id);
    if (!hasOldDisk)
      throw new InvariantBrokenException(
          Trace.EVERYTHING, "I1: " + id + " sets the data of its latest disk aside");
    loseEverything();
    start();
  }

  private void end() {
    process = List.of();
    isPaused = false;
    delayed.clear();
  }

  void fill(boolean full) {
    cluster.trace().note(Trace.EVERYTHING, full ? "has a full disk" : "has room again", id);
    isFull = full;
  }

  void failBatches(int perMille) {
    cluster.trace().note(Trace.EVERYTHING, "fails batches, per mille", id, perMille);
    failuresPerMille = perMille;
  }

  void slowDown(int millis) {
    cluster.trace().note(Trace.EVERYTHING, "has a disk that takes up to ms", id, millis);
    isSlow = millis > Disk.USUAL_MILLIS;
    records.slowness(millis);
    hints.slowness(millis);
  }

  void skew(long millis) {
    cluster.trace().note(Trace.EVERYTHING, "has a clock that is off by ms", id, millis);
    skewMillis = millis;
  }

  void jump(long millis) {
    cluster.trace().note(Trace.EVERYTHING, "has a clock that jumps by ms", id, millis);
    jumpMillis = millis;
  }

  /** Stops the node. It has another address at its next start. */
  void move(String next) {
    stopCleanly();
    cluster.trace().note(Trace.EVERYTHING, "moves", id.value(), next);
    descriptor = descriptor(id, next, descriptor.startCount());
  }

  private long freshIncarnation() {
    return random.bits() | 1;
  }

  private abstract class Environment<K, V> implements Disk.Environment<K, V> {

    @Override
    public void after(long millis, Runnable event) {
      List<NodeProcess> writers = process;
      cluster.timeline().after(millis, () -> writers.forEach(writer -> deliver(writer, event)));
    }

    @Override
    public boolean isFull() {
      return isFull;
    }

    void stored(int number, LocalRecord record, Durability durability) {
      Item item = cluster.scenario().items().get(number);
      cluster.oracle().of(item).stored(id, record.siblings(), durability);
    }
  }

  private final class RecordEnvironment extends Environment<Integer, LocalRecord> {

    @Override
    public boolean fails(Map<Integer, LocalRecord> wouldRemain) {
      return random.chance(failuresPerMille) && survives(wouldRemain, hints.seen());
    }

    @Override
    public void failed() {
      cluster.trace().note(Trace.EVERYTHING, "fails to write a batch", id);
      incarnation = freshIncarnation();
    }

    @Override
    public void stored(Integer number, LocalRecord record, Durability durability) {
      stored(number.intValue(), record, durability);
    }
  }

  private final class HintEnvironment extends Environment<HintKey, Hint> {

    @Override
    public boolean fails(Map<HintKey, Hint> wouldRemain) {
      return random.chance(failuresPerMille) && survives(records.seen(), wouldRemain);
    }

    @Override
    public void failed() {
      cluster.trace().note(Trace.EVERYTHING, "fails to write a batch of hints", id);
      hintIncarnation = freshIncarnation();
    }

    @Override
    public void stored(HintKey position, Hint hint, Durability durability) {
      stored(position.item(), hint.record(), durability);
    }
  }

  private final class RepairEnvironment extends Environment<Range, Boolean> {

    @Override
    public boolean fails(Map<Range, Boolean> wouldRemain) {
      return random.chance(failuresPerMille);
    }

    @Override
    public void failed() {
      cluster.trace().note(Trace.EVERYTHING, "fails to write a range repair", id);
    }

    @Override
    public void stored(Range range, Boolean isRequired, Durability durability) {}
  }
}
