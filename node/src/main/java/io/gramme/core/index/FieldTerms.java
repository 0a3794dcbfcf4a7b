package io.gramme.core.index;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Collects the terms that the siblings of one key have in declared indexes. A replica must store
 * each record, so limits for each index bound its batch.
 */
final class FieldTerms {

  static final int MAX_TERMS = 2 * FieldReader.MAX_TERMS;
  static final int MAX_BYTES = 128 << 10;

  private static final class Entries {
    private final Set<Term> terms = new HashSet<>();
    private long bytes;
  }

  private final Key key;
  private final FieldIndexes declared;
  private final Map<IndexName, Entries> byIndex = new HashMap<>();

  /**
   * The indexes that have reached a limit. They accept nothing more, so later siblings need no
   * pass.
   */
  private final Set<IndexName> full = new HashSet<>();

  private final SortedMap<IndexName, FieldMiss> excess = new TreeMap<>();
  private Optional<FieldMiss> miss = Optional.empty();

  FieldTerms(Key key, FieldIndexes declared) {
    this.key = key;
    this.declared = declared;
  }

  /** Passes on the terms of the next sibling. */
  void forEach(Blob value, Consumer<IndexTerm> action) {
    if (full.size() == declared.fields().size()) return;
    FieldReader.Found found = FieldReader.read(value, declared);
    if (miss.isEmpty()) miss = found.miss();
    found.excess().forEach(excess::putIfAbsent);
    for (IndexTerm term : found.terms()) {
      if (!full.contains(term.index()) && admits(term)) action.accept(term);
      else if (full.add(term.index())) excess.putIfAbsent(term.index(), FieldMiss.TOO_MANY);
    }
  }

  /** The indexes whose limits the siblings so far exceed. */
  SortedMap<IndexName, FieldMiss> excess() {
    return excess;
  }

  /** A reason why a sibling so far lacks a term. A missing field is none. */
  Optional<FieldMiss> miss() {
    return full.isEmpty() ? miss : Optional.of(FieldMiss.TOO_MANY);
  }

  private boolean admits(IndexTerm term) {
    Entries own = byIndex.computeIfAbsent(term.index(), first -> new Entries());
    if (own.terms.contains(term.term())) return true;
    long bytes = own.bytes + RecordTerms.storedBytes(key, term);
    if (own.terms.size() == MAX_TERMS || bytes > MAX_BYTES) return false;
    own.bytes = bytes;
    return own.terms.add(term.term());
  }
}
