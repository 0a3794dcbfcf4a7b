package io.gramme.storage.records;

import io.gramme.core.causality.Siblings;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.IndexTerm;
import io.gramme.core.index.RecordTerms;
import io.gramme.core.model.Key;
import io.gramme.storage.engine.EntryChange;
import java.util.Set;

/** Leaves the entries of a key as a write would that does not know the declarations. */
public final class FieldEntries {

  private FieldEntries() {}

  public static void delete(Store store, int partition, Key key) {
    Siblings siblings = store.get(key).siblings();
    Set<IndexTerm> sent = RecordTerms.of(key, siblings, FieldIndexes.NONE).keySet();
    new IndexWrites(store.terms().writer())
        .submitShrinking(
            store.terms().of(key, siblings).keySet().stream()
                .filter(term -> !sent.contains(term))
                .<EntryChange>map(
                    term -> new EntryChange.Delete(new TermKey(partition, key, term).toBytes()))
                .toList());
  }
}
