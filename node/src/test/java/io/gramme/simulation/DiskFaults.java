package io.gramme.simulation;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.storage.Loss;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.records.StoredCopy;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The faults that replace or damage the data directory of one machine. */
public final class DiskFaults {

  private record Copy(Directory directory, Ring ring, long atMillis) {}

  private static final Set<Loss> OF_SYNCED_WRITES =
      EnumSet.of(
          Loss.EMPTY_DIRECTORY,
          Loss.DAMAGED_TABLE,
          Loss.DAMAGED_ENTRY,
          Loss.LOST_DATABASE,
          Loss.OLDER_COPY,
          Loss.RESTORE);

  private final Machine machine;
  private final World world;
  private final RandomSource random;
  private Optional<Copy> copy = Optional.empty();
  private boolean hasLostVotes;
  private boolean hasLostDisk;
  private boolean mayBeOutdated;

  /** When a replica of this machine last confirmed tombstones for reaping. */
  private long lastConfirmationMillis = -1;

  DiskFaults(Machine machine) {
    this.machine = machine;
    this.world = machine.world;
    this.random = world.random;
  }

  /** Whether a loss is that of a disk. No other may take a synced write. */
  public static boolean takesSyncedWrites(Loss loss) {
    return OF_SYNCED_WRITES.contains(loss);
  }

  /** The new directory receives the ring of any member, which may be outdated. */
  public void wipe() {
    world.count(Event.WIPED_DISKS, machine.id);
    Ring seed = world.members.anyParticipant().ring();
    replace(Loss.EMPTY_DIRECTORY, Directory.empty(machine), seed);
    if (world.has(PlantedFault.EMPTY_DISK_VOTES)) machine.deliver(it -> it.replica.voteAtOnce());
  }

  /** Damage that a read finds, or that the next start sets aside. */
  public void damage() {
    Disk disk = machine.directory.records.disk;
    if (!disk.hasCopies() || random.chance(600)) {
      loseTables();
      return;
    }
    world.count(Event.DAMAGED_DISKS, machine.id);
    losingDisk(Loss.DAMAGED_ENTRY, disk::damageCopies);
  }

  /** Some records are lost, or everything but the voter entries. */
  public void loseTables() {
    world.count(Event.DAMAGED_DISKS, machine.id);
    Predicate<byte[]> isLost =
        random.chance(500)
            ? key -> StoredCopy.isOfRecord(key) && random.chance(200)
            : key -> !EntryKind.VOTER.isKindOf(key);
    restartAfter(
        Loss.DAMAGED_TABLE,
        () -> {
          machine.directory.hints.apply(Loss.KILL);
          machine.directory.records.disk.lose(isLost);
          machine.directory.records.apply(Loss.DAMAGED_TABLE);
        });
  }

  /** Takes the copy that {@link #restore} and {@link #exchange} use. */
  void backUp() {
    if (!machine.isDamaged())
      copy = Optional.of(new Copy(machine.directory.copy(), machine.ring(), world.now()));
  }

  /**
   * A backup has the voter entry, but no permit. {@code restore} rejects one that may be older than
   * a reaped delete; the directory then stays empty. Row "a delete" has the forced restore.
   */
  public void restore() {
    Optional<Copy> usable =
        copy.filter(it ->
            world.members.all().stream()
                .allMatch(each -> it.atMillis() > each.disks.lastConfirmationMillis));
    if (usable.isEmpty()) {
      wipe();
      return;
    }
    world.count(Event.RESTORED_DISKS, machine.id);
    replace(Loss.RESTORE, usable.get().directory().restored(machine), usable.get().ring());
  }

  void onConfirmation() {
    lastConfirmationMillis = world.now();
  }

  /**
   * Takes a copy, or installs one from before a tombstone was reaped. It does not install it while
   * other nodes lack data: nodes with the only copy keep it, deleted or not (row "a delete"). A
   * snapshot also serves when it is cut off, so such a node gets the copy as a restored backup.
   */
  void exchange() {
    if (copy.isEmpty()) backUp();
    List<Machine> all = world.members.participants();
    Optional<Copy> old =
        copy.filter(it ->
            all.stream()
                .anyMatch(each ->
                    each != machine
                        && it.directory().mark.isOlderThan(each.directory.mark.agreed())));
    boolean areOthersFilled =
        world.members.areSettled()
            && all.stream().allMatch(it -> it == machine || !it.disks.isEmptied());
    if (old.isEmpty() || !areOthersFilled) return;
    copy = Optional.empty();
    mayBeOutdated = true;
    if (all.stream().allMatch(it -> it == machine || it.isJoinedTo(machine))) {
      world.note(() -> machine.id + " has its old disk again");
      replace(Loss.OLDER_COPY, old.get().directory(), machine.ring());
    } else {
      world.note(() -> machine.id + " starts late from a restored backup");
      replace(Loss.RESTORE, old.get().directory().restoredWithMark(machine), machine.ring());
    }
  }

  /** A node that has left does not follow the reaping of the ring. */
  void onLeft() {
    mayBeOutdated = true;
  }

  /**
   * Whether the node has left, and has missed a reap mark since. It sets its data aside as soon as
   * it receives a ring that contains it again (limit "Former members").
   */
  public boolean isOutdatedOutsideRing() {
    return !machine.isParticipant()
        && world.members.participants().stream()
            .anyMatch(each -> machine.directory.mark.isOlderThan(each.directory.mark.agreed()));
  }

  /** The product has found that the data is older than a reaped delete. */
  void setAside(Set<Integer> needed) {
    if (machine.isRemoved()) {
      machine.end();
      return;
    }
    world.count(Event.OUTDATED_DISKS, machine.id);
    if (!mayBeOutdated)
      throw new ViolationException("I1: " + machine.id + " sets the data of its latest disk aside");
    mayBeOutdated = !world.members.latestRing().isMember(machine.id);
    replace(Loss.EMPTY_DIRECTORY, carrying(needed), machine.ring());
  }

  /** A new directory with the records of some partitions, from which it rebuilds all else. */
  private Directory carrying(Set<Integer> partitions) {
    if (partitions.isEmpty()) return Directory.empty(machine);
    Directory next = machine.directory.restored(machine);
    Disk disk = next.records.disk;
    Ring ring = machine.ring();
    disk.lose(key ->
        !StoredCopy.isOfRecord(key)
            || StoredCopy.of(key, disk.get(key).orElseThrow())
                .filter(it -> partitions.contains(ring.partitionOf(it.key())))
                .isEmpty());
    next.records.apply(Loss.DAMAGED_TABLE);
    return next;
  }

  /** The product warns that deleted keys can return from this disk. */
  void onReportOfOutdatedData() {
    if (!mayBeOutdated && !machine.isRemoved())
      throw new ViolationException("I1: " + machine.id + " takes its latest disk for outdated");
  }

  /** A version without indexes has written all records, while this one was stopped. */
  void runVersionWithoutIndexes() {
    world.count(Event.STARTS_AFTER_VERSION_WITHOUT_INDEXES, machine.id);
    machine.directory.records.disk.lose(EntryKind.TERM::isKindOf);
    if (!world.has(PlantedFault.TRUST_ENTRIES_AFTER_EARLIER_VERSION))
      machine.directory.records.endIndexSeries();
  }

  /** Whether the directory began empty or with old data, and its peers have not filled it. */
  boolean isEmptied() {
    return machine.directory.isReplacement && machine.directory.records.owesRepair();
  }

  /** Whether synced records can be missing, which the peers will restore. */
  public boolean isBeingRepaired() {
    return hasLostDisk
        && (machine.isRemoved() || machine.isDamaged() || machine.directory.records.owesRepair());
  }

  /** Whether the ring still depends on votes that this machine has lost. */
  boolean lacksVotes() {
    if (!hasLostVotes) return false;
    Ring latest = world.members.latestRing();
    boolean isReplaced = latest.isSettled() && latest.votingPartitionsOf(machine.id).isEmpty();
    hasLostVotes = !isReplaced && (!machine.votes() || machine.isDamaged());
    return hasLostVotes;
  }

  void losingDisk(Loss loss, Runnable fault) {
    if (!lacksVotes()) world.members.beforeLossOfVotes();
    machine.losing(
        loss,
        () -> {
          fault.run();
          hasLostVotes = true;
          hasLostDisk = true;
        });
    world.disturbances.add();
  }

  private void replace(Loss loss, Directory other, Ring itsRing) {
    Ring before = machine.ring();
    restartAfter(
        loss,
        () -> {
          machine.directory = other;
          other.isReplacement = true;
          other.apply(loss);
          machine.journal.replace(itsRing);
        });
    // The disk had the only copy of a commit. An operator repeats it.
    if (world.members.latestRing().version().epoch() < before.version().epoch())
      machine.journal.learn(before);
    // Only the joining nodes still have the commit, so the members reap without them.
    if (itsRing.participants().stream()
        .noneMatch(it -> world.members.get(it).ring().id().equals(before.id())))
      for (NodeId id : before.participants())
        if (!itsRing.isMember(id)) world.members.get(id).disks.onLeft();
  }

  private void restartAfter(Loss loss, Runnable fault) {
    losingDisk(
        loss,
        () -> {
          machine.end();
          fault.run();
        });
    machine.start();
  }
}
