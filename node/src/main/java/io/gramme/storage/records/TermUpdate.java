package io.gramme.storage.records;

import io.gramme.core.causality.Siblings;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.IndexTerm;
import io.gramme.core.index.RecordTerms;
import io.gramme.core.model.Key;
import io.gramme.storage.engine.EntryChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The difference between the entries of two records of a key in the secondary indexes.
 *
 * @param changes none if the difference is too large
 * @param isTooLarge whether it exceeds {@link #MAX_BYTES}; a build must then follow
 */
record TermUpdate(List<EntryChange> changes, boolean isTooLarge) {

  /**
   * The most that joins the batch of a record: 16 MiB. Earlier versions accept values whose entries
   * need more memory than a node has.
   */
  static final long MAX_BYTES = 16L * RecordTerms.MAX_BYTES;

  private static final TermUpdate NONE = new TermUpdate(List.of(), false);
  private static final TermUpdate TOO_LARGE = new TermUpdate(List.of(), true);

  static TermUpdate of(
      int partition, Key key, Siblings before, Siblings after, DeclaredIndexes declared) {
    FieldIndexes fields = declared.of(key.bucket());
    SortedMap<IndexTerm, Long> from =
        TermValue.encoded(RecordTerms.of(key, before, fields), before);
    SortedMap<IndexTerm, Long> to =
        TermValue.encoded(RecordTerms.of(key, after, fields, declared::onMiss), after);
    if (from.isEmpty() && to.isEmpty()) return NONE;
    List<EntryChange> changes = new ArrayList<>();
    long bytes = 0;
    for (IndexTerm term : from.keySet()) {
      if (to.containsKey(term)) continue;
      bytes += RecordTerms.storedBytes(key, term);
      if (bytes > MAX_BYTES) return TOO_LARGE;
      changes.add(new EntryChange.Delete(new TermKey(partition, key, term).toBytes()));
    }
    for (Map.Entry<IndexTerm, Long> each : to.entrySet()) {
      if (each.getValue().equals(from.get(each.getKey()))) continue;
      bytes += RecordTerms.storedBytes(key, each.getKey());
      if (bytes > MAX_BYTES) return TOO_LARGE;
      changes.add(new TermKey(partition, key, each.getKey()).holding(each.getValue()));
    }
    return new TermUpdate(changes, false);
  }
}
