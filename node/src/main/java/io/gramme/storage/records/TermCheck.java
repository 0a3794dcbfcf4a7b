package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.index.IndexTerm;
import io.gramme.core.index.RecordTerms;
import io.gramme.core.model.Key;
import io.gramme.storage.engine.EntryChange;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * Compares the entries of the secondary indexes with the records, for one slice of a scrub or a
 * build. The methods throw like {@link PartitionEntries}.
 */
final class TermCheck {

  /** The size of the records and entries after which a slice ends: 4 MiB. */
  private static final long MAX_WORK_BYTES = 4 << 20;

  private final PartitionEntries entries;
  private final Consumer<EntryChange> corrections;
  private final Map<Key, Optional<SortedMap<IndexTerm, Long>>> termsOfKeys = new HashMap<>();
  private long workBytes;

  TermCheck(PartitionEntries entries, Consumer<EntryChange> corrections) {
    this.entries = entries;
    this.corrections = corrections;
  }

  /** Whether the slice should end. One record can have thousands of terms. */
  boolean hasWorkedEnough() {
    return workBytes >= MAX_WORK_BYTES;
  }

  /** Adds the missing entries of a record. */
  void checkRecord(Key key, LocalRecord record) {
    for (Map.Entry<IndexTerm, Long> each : termsOf(key, record).entrySet()) {
      TermKey at = new TermKey(entries.partition(), key, each.getKey());
      if (entries.writer().get(at.toBytes()).isEmpty())
        corrections.accept(at.expiring(each.getValue()));
    }
  }

  /**
   * Deletes an entry that its record does not have, or corrects its value. The entries of a damaged
   * record stay until a scrub has removed it.
   */
  void checkEntry(byte[] key, byte[] value) {
    Optional<TermKey> decoded = decoded(key);
    if (decoded.isEmpty()) {
      corrections.accept(new EntryChange.Delete(key));
      return;
    }
    TermKey at = decoded.get();
    Optional<SortedMap<IndexTerm, Long>> readable =
        termsOfKeys.computeIfAbsent(
            at.key(), name -> entries.readable(name).map(record -> termsOf(name, record)));
    if (readable.isEmpty()) return;
    SortedMap<IndexTerm, Long> terms = readable.get();
    if (!terms.containsKey(at.term())) {
      corrections.accept(new EntryChange.Delete(key));
      return;
    }
    EntryChange.Put correct = at.expiring(terms.get(at.term()));
    if (!Arrays.equals(correct.value(), value)) corrections.accept(correct);
  }

  private SortedMap<IndexTerm, Long> termsOf(Key key, LocalRecord record) {
    SortedMap<IndexTerm, Long> terms = RecordTerms.of(record.siblings());
    if (!terms.isEmpty()) workBytes += record.siblings().memoryBytes();
    for (IndexTerm term : terms.keySet()) workBytes += RecordTerms.storedBytes(key, term);
    return terms;
  }

  private static Optional<TermKey> decoded(byte[] key) {
    try {
      return Optional.of(TermKey.fromBytes(key));
    } catch (MalformedBytesException damaged) {
      return Optional.empty();
    }
  }
}
