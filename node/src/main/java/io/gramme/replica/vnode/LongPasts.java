package io.gramme.replica.vnode;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Pasts;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Key;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The keys of one vnode whose pasts have a {@linkplain Pasts#surplusOf surplus}. The rounds that
 * reap tombstones also prove that no node stores the versions of a surplus. The next write of the
 * key then omits its entries.
 *
 * <p>A proof stays true, and its loss only leaves a past longer. All this is therefore in memory,
 * and the oldest keys make room for new ones. Not thread-safe.
 */
final class LongPasts {

  static final int MAX_WAITING = 64;
  private static final long MAX_PROVEN_BYTES = 64 << 10;
  private static final int BYTES_PER_KEY = 150;
  private static final int BYTES_PER_ENTRY = 50;

  private final int limit;
  private final Set<Key> waiting = new LinkedHashSet<>();
  private final Map<Key, VersionVector> proven = new LinkedHashMap<>();
  private long provenBytes;

  /**
   * @param limit number of entries that a past keeps in any case
   */
  LongPasts(int limit) {
    this.limit = limit;
  }

  /** A write or a merge stores a record. */
  void onStoring(Key key, LocalRecord record) {
    if (!Pasts.areLong(record.siblings(), limit)) return;
    if (waiting.add(key) && waiting.size() > MAX_WAITING) waiting.remove(waiting.iterator().next());
  }

  /**
   * The keys that need a proof.
   *
   * @param beforeMillis end of the grace period. A younger token must still find its write
   */
  List<DeletedKey> unproven(Function<Key, LocalRecord> records, long beforeMillis) {
    List<DeletedKey> found = new ArrayList<>();
    for (Key key : List.copyOf(waiting)) {
      LocalRecord record = records.apply(key);
      VersionVector surplus = surplusOf(record);
      if (record.siblings().isDeleted() || goneOf(key).covers(surplus)) waiting.remove(key);
      else if (surplus.latestTime().millis() < beforeMillis)
        found.add(new DeletedKey(LeafEntry.ofSurplus(key, surplus), record.policy().replicas()));
    }
    return found;
  }

  /** Whether a record has exactly this surplus. It then supersedes all versions of it. */
  boolean matches(LeafEntry entry, LocalRecord record) {
    if (!entry.mayBeSurplus()) return false;
    VersionVector surplus = surplusOf(record);
    return !surplus.isEmpty() && LeafEntry.ofSurplus(entry.key(), surplus).equals(entry);
  }

  /** A round has proven that no node stores a version of this record's surplus. */
  void onProven(Key key, LocalRecord record) {
    forget(key);
    proven.put(key, surplusOf(record));
    provenBytes += bytesOf(key);
    while (provenBytes > MAX_PROVEN_BYTES) forget(proven.keySet().iterator().next());
  }

  /** The versions of a key that no node stores any more, as far as this vnode has a proof. */
  VersionVector goneOf(Key key) {
    return proven.isEmpty() ? VersionVector.EMPTY : proven.getOrDefault(key, VersionVector.EMPTY);
  }

  private VersionVector surplusOf(LocalRecord record) {
    return record.policy().isConsistent()
        ? VersionVector.EMPTY
        : Pasts.surplusOf(record.siblings(), limit);
  }

  private void forget(Key key) {
    if (proven.containsKey(key)) provenBytes -= bytesOf(key);
    proven.remove(key);
  }

  private long bytesOf(Key key) {
    return BYTES_PER_KEY + PartitionReader.bytes(key) + (long) BYTES_PER_ENTRY * goneOf(key).size();
  }
}
