package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.IndexTerm;
import io.gramme.core.index.RecordTerms;
import io.gramme.core.model.Key;
import io.gramme.storage.engine.EntryChange;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Checks that the secondary indexes have the entries of records, for one slice of a scrub or a
 * build. The methods throw like {@link PartitionEntries}.
 */
final class TermCheck {

  /** The size of the records and entries after which a slice ends: 4 MiB. */
  private static final long MAX_WORK_BYTES = 4 << 20;

  private final PartitionEntries entries;
  private final NodeTerms node;
  private final Consumer<EntryChange> corrections;
  private long workBytes;

  TermCheck(PartitionEntries entries, NodeTerms node, Consumer<EntryChange> corrections) {
    this.entries = entries;
    this.node = node;
    this.corrections = corrections;
  }

  /** Whether the slice should end. One record can have thousands of terms. */
  boolean hasWorkedEnough() {
    return workBytes >= MAX_WORK_BYTES;
  }

  /** Adds the missing entries of a record, and corrects their values. */
  void checkRecord(Key key, LocalRecord record) {
    forEachEntry(
        key,
        record,
        any -> true,
        correct -> {
          Optional<byte[]> stored = entries.writer().get(correct.key());
          if (stored.isEmpty() || !Arrays.equals(stored.get(), correct.value()))
            corrections.accept(correct);
        });
  }

  /** Writes the entries of a record in new indexes. Nearly all are missing, so it reads none. */
  void addRecord(Key key, LocalRecord record, Set<IndexName> indexes) {
    forEachEntry(key, record, indexes::contains, corrections::accept);
  }

  private void forEachEntry(
      Key key,
      LocalRecord record,
      Predicate<IndexName> isSelected,
      Consumer<EntryChange.Put> action) {
    SortedMap<IndexTerm, Long> terms = node.of(key, record.siblings());
    if (!terms.isEmpty()) workBytes += record.siblings().memoryBytes();
    terms.forEach((term, value) -> {
      if (!isSelected.test(term.index())) return;
      workBytes += RecordTerms.storedBytes(key, term);
      action.accept(new TermKey(entries.partition(), key, term).holding(value));
    });
  }
}
