package io.gramme.storage.records;

import io.gramme.core.model.Blob;
import io.gramme.storage.entries.DeadRange;
import io.gramme.storage.entries.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Selects the dead ranges that are worth a compaction. A compaction rewrites the live entries of
 * its range, so the dead ones must be a large enough share: a third while deletes continue, and a
 * tenth after they have ended. Neighbors are compacted together, because they share tables.
 *
 * @param diskBytes the size of a range on disk
 * @param isUrgent whether the smaller share applies to a section
 * @param stepBytes the size up to which neighbors are combined
 */
record CompactionPlan(
    ToLongFunction<KeyRange> diskBytes, Predicate<Blob> isUrgent, long stepBytes) {

  private static final int URGENT_FACTOR = 10;
  private static final int BUSY_FACTOR = 3;

  /** The cost of any compaction: it rewrites whole tables at the ends of its range. */
  private static final long BASE_BYTES = 32 << 20;

  /**
   * Adjacent sections for one compaction.
   *
   * @param keys the range that contains them
   */
  record Job(KeyRange keys, Map<Blob, DeadRange> sections) {}

  /** The jobs that are worth their cost, in the order of their keys. */
  List<Job> jobs(SortedMap<Blob, DeadRange> dead) {
    List<Job> jobs = new ArrayList<>();
    SortedMap<Blob, DeadRange> group = new TreeMap<>();
    long groupWorth = 0;
    for (Map.Entry<Blob, DeadRange> each : dead.entrySet()) {
      KeyRange keys = each.getValue().keys();
      int factor = isUrgent.test(each.getKey()) ? URGENT_FACTOR : BUSY_FACTOR;
      long worth = factor * each.getValue().bytes();
      if (worth < diskBytes.applyAsLong(keys)) continue;
      if (!group.isEmpty() && !canJoin(span(group), keys, worth)) {
        addIfWorth(jobs, group, groupWorth);
        group = new TreeMap<>();
        groupWorth = 0;
      }
      group.put(each.getKey(), each.getValue());
      groupWorth += worth;
    }
    if (!group.isEmpty()) addIfWorth(jobs, group, groupWorth);
    return jobs;
  }

  /** A section joins its neighbors if that costs less than a compaction of its own. */
  private boolean canJoin(KeyRange group, KeyRange keys, long worth) {
    long before = diskBytes.applyAsLong(group);
    long added = diskBytes.applyAsLong(group.span(keys)) - before;
    return before < stepBytes && added <= Math.min(worth, stepBytes) + BASE_BYTES / 4;
  }

  private void addIfWorth(List<Job> jobs, SortedMap<Blob, DeadRange> group, long worth) {
    KeyRange keys = span(group);
    if (worth >= diskBytes.applyAsLong(keys) + BASE_BYTES) jobs.add(new Job(keys, group));
  }

  private static KeyRange span(SortedMap<Blob, DeadRange> group) {
    return group.get(group.firstKey()).keys().span(group.get(group.lastKey()).keys());
  }
}
