package io.gramme.storage.records;

import io.gramme.core.model.Blob;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the earliest entries by time of one partition. It reads the engine only if one can be due:
 * a scan makes LevelDB sort all recent writes, and requests for the partition wait meanwhile. A
 * scan begins at the earliest known entry, and not at the deleted ones before it. Not thread-safe.
 */
final class TimeIndexes {

  private final int partition;
  private final GroupCommit writer;

  /** For each kind that was scanned, the time before which it has no entry. */
  private final Map<EntryKind, Long> noneBeforeMillis = new EnumMap<>(EntryKind.class);

  TimeIndexes(int partition, GroupCommit writer) {
    this.partition = partition;
    this.writer = writer;
  }

  /** Reports an entry that a write stores. */
  void added(TimeIndexKey entry) {
    noneBeforeMillis.computeIfPresent(
        entry.kind(), (kind, millis) -> Math.min(millis, entry.millis()));
  }

  /** Reports that any entry may have been added. */
  void clear() {
    noneBeforeMillis.clear();
  }

  /**
   * The entries before a time, earliest first. Throws like {@link GroupCommit#scan}.
   *
   * @param after the key of an entry of this kind and partition; {@link Blob#EMPTY} to start
   * @param limit the maximum number of entries
   */
  List<TimeIndexKey> earliest(EntryKind kind, Blob after, long millis, int limit) {
    long fromMillis = noneBeforeMillis.getOrDefault(kind, 0L);
    if (limit < 1 || millis <= fromMillis) return List.of();
    List<TimeIndexKey> earliest = new ArrayList<>();
    long[] firstMillis = {Long.MAX_VALUE};
    boolean isFromStart = after.size() == 0;
    writer.scan(
        isFromStart
            ? TimeIndexKey.firstOf(kind, partition, fromMillis)
            : Arrays.copyOf(after.bytes(), after.size() + 1),
        TimeIndexKey.firstOf(kind, partition, Long.MAX_VALUE),
        (key, value) -> {
          ChecksummedValue.read(key, value);
          TimeIndexKey entry = PartitionEntries.decodedTimeIndexKey(kind, key);
          firstMillis[0] = Math.min(firstMillis[0], entry.millis());
          if (entry.millis() >= millis) return false;
          earliest.add(entry);
          return earliest.size() < limit;
        });
    if (isFromStart) noneBeforeMillis.put(kind, firstMillis[0]);
    return earliest;
  }
}
