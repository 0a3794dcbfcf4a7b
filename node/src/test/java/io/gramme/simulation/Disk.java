package io.gramme.simulation;

import io.gramme.core.model.Durability;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.StoredCopy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** An engine in memory that outlives its process. A loss of power takes the end of its log. */
final class Disk implements Engine {

  /** A batch since the last sync: the changes that undo it, and the copies that it has written. */
  private record Batch(List<EntryChange> undo, List<StoredCopy> copies) {}

  private final Machine machine;
  private final World world;
  private final Predicate<byte[]> isCopy;
  private final TreeMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
  private final List<Batch> unsynced = new ArrayList<>();
  private final Set<byte[]> garbage = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The batch whose sync has failed. Until {@link #recover}, only the log has it. */
  private Optional<List<EntryChange>> doubtful = Optional.empty();

  private boolean skipsNextSync;

  /**
   * @param isCopy whether the key of an entry is that of a record or a hint
   */
  Disk(Machine machine, Predicate<byte[]> isCopy) {
    this.machine = machine;
    this.world = machine.world;
    this.isCopy = isCopy;
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    return Optional.ofNullable(entries.get(key));
  }

  @Override
  public void write(List<EntryChange> changes, boolean sync) {
    boolean skipsSync = skipsNextSync && changes.isEmpty();
    skipsNextSync = false;
    if (sync && machine.hardware.failsNextSync) failSync(changes);
    if (hasFailedSync() || world.random.chance(machine.hardware.failuresPerMille))
      throw new StorageFailedException("the disk fails");
    append(changes);
    if (skipsSync) return;
    if (sync && (!world.has(PlantedFault.VOTES_NOT_SYNCED) || hasVoterEntry(changes))) sync();
  }

  private void append(List<EntryChange> changes) {
    Batch batch = new Batch(new ArrayList<>(changes.size()), new ArrayList<>());
    for (EntryChange change : changes) if (!isIgnored(change)) write(change, batch);
    unsynced.add(batch);
    for (StoredCopy copy : batch.copies()) world.observers.onStored(machine, copy, Durability.OS);
  }

  private void failSync(List<EntryChange> changes) {
    machine.hardware.failsNextSync = false;
    doubtful = Optional.of(changes);
    world.count(Event.FAILED_SYNCS, machine.id);
    world.disturbances.add();
  }

  boolean hasFailedSync() {
    return doubtful.isPresent();
  }

  /**
   * Reads the log again, and writes its content to a synced table. The log has the failed batch, or
   * the kernel has dropped its end.
   */
  @Override
  public void recover() {
    if (world.random.chance(500)) doubtful.ifPresent(this::append);
    else if (hasFailedSync()) world.count(Event.LOST_BATCHES, losePower());
    doubtful = Optional.empty();
    sync();
  }

  @Override
  public void syncEarlierWrites() {
    skipsNextSync = world.has(PlantedFault.SHARED_SYNC_SKIPS_EARLIER_WRITES);
  }

  private void write(EntryChange change, Batch batch) {
    byte[] key = change.key();
    byte[] before = apply(change);
    batch
        .undo()
        .add(0, before == null ? new EntryChange.Delete(key) : new EntryChange.Put(key, before));
    if (!isCopy.test(key)) return;
    if (change instanceof EntryChange.Put put) {
      world.decoded.of(key, put.value()).ifPresent(batch.copies()::add);
    } else if (before != null) {
      world
          .decoded
          .of(key, before)
          .filter(StoredCopy::isHint)
          .ifPresent(it -> world.observers.onHintRemoved(machine, it));
    }
  }

  private boolean isIgnored(EntryChange change) {
    return world.has(PlantedFault.WRITE_KEEPS_FORMER_ENTRIES)
        && change instanceof EntryChange.Delete
        && EntryKind.TERM.isKindOf(change.key());
  }

  @Override
  public void scan(byte[] from, byte[] to, EntryVisitor visitor) {
    Map.Entry<byte[], byte[]> first = entries.ceilingEntry(from);
    if (first == null || Arrays.compareUnsigned(first.getKey(), to) >= 0) return;
    // The visitor may write.
    for (Map.Entry<byte[], byte[]> entry : new TreeMap<>(entries.subMap(from, to)).entrySet())
      if (!visitor.visit(entry.getKey(), entry.getValue())) return;
  }

  @Override
  public void close() {}

  /** Whether some key begins with the letter of a kind. The keys of a database of hints do. */
  boolean has(EntryKind kind) {
    byte[] first = entries.isEmpty() ? null : entries.ceilingKey(new byte[] {(byte) kind.letter()});
    return first != null && first[0] == kind.letter();
  }

  void sync() {
    for (Batch batch : unsynced)
      for (StoredCopy copy : batch.copies())
        world.observers.onStored(machine, copy, Durability.SYNC);
    unsynced.clear();
  }

  /** The value of a key as of the last sync. */
  Optional<byte[]> getSynced(byte[] key) {
    Optional<byte[]> value = get(key);
    for (int i = unsynced.size() - 1; i >= 0; i--)
      for (EntryChange undo : unsynced.get(i).undo())
        if (Arrays.equals(undo.key(), key))
          value = undo instanceof EntryChange.Put put ? Optional.of(put.value()) : Optional.empty();
    return value;
  }

  /** Returns the number of lost batches. */
  int losePower() {
    RandomSource random = world.random;
    int lost = random.chance(700) ? unsynced.size() : random.between(0, unsynced.size());
    for (int i = 0; i < lost; i++) unsynced.remove(unsynced.size() - 1).undo().forEach(this::apply);
    return lost;
  }

  /** The replaced copies that a loss of power can bring back. */
  List<StoredCopy> replacedCopies() {
    List<StoredCopy> copies = new ArrayList<>();
    for (Batch batch : unsynced) {
      for (EntryChange change : batch.undo())
        if (change instanceof EntryChange.Put put && isCopy.test(put.key()))
          world.decoded.of(put.key(), put.value()).ifPresent(copies::add);
    }
    return copies;
  }

  Disk copy() {
    Disk copy = new Disk(machine, isCopy);
    copy.entries.putAll(entries);
    return copy;
  }

  boolean hasCopies() {
    return entries.keySet().stream().anyMatch(isCopy);
  }

  /** Overwrites all records with bytes that fail their checksum. */
  void damageCopies() {
    sync();
    garbage.clear();
    entries.replaceAll((key, value) -> isCopy.test(key) ? newGarbage() : value);
  }

  private byte[] newGarbage() {
    byte[] value = {1, 2, 3, 4, 5};
    garbage.add(value);
    return value;
  }

  boolean isDamaged() {
    return !garbage.isEmpty();
  }

  /** Loses entries, as if their tables were set aside. */
  void lose(Predicate<byte[]> isLost) {
    sync();
    for (byte[] key : List.copyOf(entries.keySet()))
      if (isLost.test(key)) apply(new EntryChange.Delete(key));
  }

  private byte[] apply(EntryChange change) {
    byte[] key = change.key();
    byte[] before =
        change instanceof EntryChange.Put put ? entries.put(key, put.value()) : entries.remove(key);
    if (isDamaged()) garbage.remove(before);
    if (change instanceof EntryChange.Put put
        && isCopy.test(key)
        && world.decoded.of(key, put.value()).isEmpty()) garbage.add(put.value());
    return before;
  }

  private static boolean hasVoterEntry(List<EntryChange> changes) {
    return changes.stream().anyMatch(change -> EntryKind.VOTER.isKindOf(change.key()));
  }
}
