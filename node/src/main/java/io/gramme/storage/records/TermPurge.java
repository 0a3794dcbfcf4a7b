package io.gramme.storage.records;

import io.gramme.core.index.IndexTerm;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.KeyRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Deletes the entries of {@link NodeTerms} that their records do not have. The entries of a
 * partition lie among all others, so one pass over them serves all partitions. A pass runs in
 * slices. Writes can come between them, and create no wrong entry.
 *
 * <p>Thread-safe. A slice takes the locks of stores, so its caller must hold none.
 */
final class TermPurge {

  /** The size of the entries, and that of the records, after which a slice ends: 4 MiB. */
  private static final long MAX_BYTES = 4 << 20;

  /** To skip this number of entries takes about as long as to check one against its record. */
  private static final int SKIPS_PER_CHECK = 16;

  /**
   * The result of a slice.
   *
   * @param isEnd whether it has ended a pass. The next slice then begins another one
   */
  record Slice(int checked, int deleted, boolean isEnd) {}

  /**
   * @param faults the count of {@link NodeTerms#faults} at its beginning
   */
  private record Pass(long number, long faults) {}

  private final NodeTerms terms;
  private final GroupCommit writer;
  private final KeyRange range;
  private final Predicate<TermKey> isSelected;

  /** The entries of one scan that are not checked yet. Those of a record share its read. */
  private final Map<StoredKey, List<IndexTerm>> unchecked = new LinkedHashMap<>();

  private volatile Pass begun = new Pass(0, 0);
  private volatile Pass ended = begun;

  /** The lowest key that the pass has not scanned; empty after the last one. */
  private Optional<byte[]> next = Optional.empty();

  /**
   * @param isSelected whether an entry of the range is checked
   */
  TermPurge(NodeTerms terms, KeyRange range, Predicate<TermKey> isSelected) {
    this.terms = terms;
    this.writer = terms.writer();
    this.range = range;
    this.isSelected = isSelected;
  }

  /** The number of the first pass that begins after this call, from 1. The call never waits. */
  long nextPass() {
    return begun.number() + 1;
  }

  /** Whether a pass with at least this number has ended, without a fault since its beginning. */
  boolean hasEnded(long number) {
    Pass last = ended;
    return last.number() >= number && last.faults() == terms.faults();
  }

  /**
   * Runs a slice. Throws like {@link Store#roots}, and can then run again.
   *
   * @param limit the number of checked entries after which it ends; 0 ends a pass only if none is
   *     left
   */
  synchronized Slice slice(int limit) {
    if (begun.equals(ended) || begun.faults() != terms.faults()) begin();
    if (unchecked.isEmpty()) next.ifPresent(from -> new Scan(limit).run(from));
    int checked = 0;
    int deleted = 0;
    long bytes = 0;
    var records = unchecked.entrySet().iterator();
    while (records.hasNext() && checked < limit && bytes < MAX_BYTES) {
      var record = records.next();
      StoredKey at = record.getKey();
      PartitionIndexes.Purged purged =
          terms.store(at.partition()).purge(at.key(), record.getValue());
      checked += record.getValue().size();
      deleted += purged.entries();
      bytes += purged.recordBytes();
      records.remove();
    }
    boolean isEnd = unchecked.isEmpty() && next.isEmpty();
    if (isEnd) ended = begun;
    return new Slice(checked, deleted, isEnd);
  }

  private void begin() {
    begun = new Pass(nextPass(), terms.faults());
    unchecked.clear();
    next = Optional.of(range.from().bytes());
  }

  /** Reads the next entries. It asks no store while it holds an iterator of the engine. */
  private final class Scan {

    private final int limit;
    private final List<byte[]> keys = new ArrayList<>();
    private final List<EntryChange> damaged = new ArrayList<>();
    private Optional<byte[]> end = Optional.empty();
    private long bytes;

    Scan(int limit) {
      this.limit = limit;
    }

    void run(byte[] from) {
      writer.scan(from, range.to().bytes(), this::visit);
      if (!damaged.isEmpty()) {
        terms.onDamage(
            new StoreDamagedException(damaged.size() + " entries have a wrong checksum"));
        new IndexWrites(writer).submitShrinking(damaged);
      }
      for (byte[] key : keys) {
        TermKey at = TermKey.fromBytes(key);
        if (!isSelected.test(at)) continue;
        unchecked
            .computeIfAbsent(new StoredKey(at.partition(), at.key()), first -> new ArrayList<>())
            .add(at.term());
      }
      next = end;
    }

    private boolean visit(byte[] key, byte[] value) {
      if (keys.size() + damaged.size() >= (long) limit * SKIPS_PER_CHECK || bytes >= MAX_BYTES) {
        end = Optional.of(key);
        return false;
      }
      bytes += key.length;
      if (PartitionEntries.matchesChecksum(key, value)) keys.add(key);
      else damaged.add(new EntryChange.Delete(key));
      return true;
    }
  }
}
