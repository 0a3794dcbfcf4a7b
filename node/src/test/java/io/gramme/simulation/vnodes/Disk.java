package io.gramme.simulation.vnodes;

import io.gramme.simulation.RandomSource;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.EntryKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An engine in memory that outlives its process. A loss of power takes the end of its log. */
final class Disk implements Engine {

  private static final byte[] GARBAGE = {1, 2, 3, 4, 5};

  private final TreeMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);

  /** For each batch since the last sync, the changes that undo it. */
  private final List<List<EntryChange>> unsynced = new ArrayList<>();

  private final boolean syncsOnlyVoterEntries;

  Disk(boolean syncsOnlyVoterEntries) {
    this.syncsOnlyVoterEntries = syncsOnlyVoterEntries;
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    return Optional.ofNullable(entries.get(key));
  }

  @Override
  public void write(List<EntryChange> changes, boolean sync) {
    List<EntryChange> undo = new ArrayList<>(changes.size());
    for (EntryChange change : changes) {
      byte[] key = change.key();
      byte[] before = apply(change);
      undo.add(0, before == null ? new EntryChange.Delete(key) : new EntryChange.Put(key, before));
    }
    unsynced.add(undo);
    if (sync && (!syncsOnlyVoterEntries || hasVoterEntry(changes))) sync();
  }

  @Override
  public void scan(byte[] from, byte[] to, EntryVisitor visitor) {
    if (Arrays.compareUnsigned(from, to) >= 0) return;
    for (Map.Entry<byte[], byte[]> entry : new TreeMap<>(entries.subMap(from, to)).entrySet())
      if (!visitor.visit(entry.getKey(), entry.getValue())) return;
  }

  @Override
  public void close() {}

  void sync() {
    unsynced.clear();
  }

  /** Returns the number of lost batches. */
  int losePower(RandomSource random) {
    int lost = random.chance(700) ? unsynced.size() : random.between(0, unsynced.size());
    for (int i = 0; i < lost; i++) unsynced.remove(unsynced.size() - 1).forEach(this::apply);
    return lost;
  }

  Disk copy() {
    Disk copy = new Disk(syncsOnlyVoterEntries);
    copy.entries.putAll(entries);
    return copy;
  }

  boolean hasRecords() {
    return !records().isEmpty();
  }

  /** Overwrites all records with bytes that fail their checksum. */
  void damageRecords() {
    sync();
    records().replaceAll((key, value) -> GARBAGE);
  }

  boolean isDamaged() {
    return records().containsValue(GARBAGE);
  }

  /** Loses everything but the voter entry, as if the tables of the records were set aside. */
  void loseTables() {
    sync();
    entries.keySet().removeIf(key -> !EntryKind.VOTER.isKindOf(key));
  }

  private Map<byte[], byte[]> records() {
    return entries.subMap(EntryKind.RECORD.firstOf(0), EntryKind.RECORD.endOf(0));
  }

  private byte[] apply(EntryChange change) {
    return change instanceof EntryChange.Put put
        ? entries.put(put.key(), put.value())
        : entries.remove(change.key());
  }

  private static boolean hasVoterEntry(List<EntryChange> changes) {
    return changes.stream().anyMatch(change -> EntryKind.VOTER.isKindOf(change.key()));
  }
}
