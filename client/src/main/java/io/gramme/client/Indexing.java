package io.gramme.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The indexes whose terms a bucket computes from the values that it writes.
 *
 * @param functions by the name of the index
 * @param <T> the type of the values
 */
record Indexing<T>(Map<String, Function<? super T, ? extends Collection<Term>>> functions) {

  static <T> Indexing<T> none() {
    return new Indexing<>(Map.of());
  }

  Indexing<T> with(String index, Function<? super T, ? extends Collection<Term>> terms) {
    var more = new LinkedHashMap<>(functions);
    more.put(IndexEntry.checkedName(index), terms);
    return new Indexing<>(more);
  }

  /** The entries of a write: those of the value, and those that a read found in other indexes. */
  List<IndexEntry> entries(T value, Context seen) {
    if (functions.isEmpty()) return seen.entries();
    List<IndexEntry> entries = new ArrayList<>(seen.entries());
    entries.removeIf(entry -> functions.containsKey(entry.index()));
    functions.forEach((index, terms) -> {
      for (Term term : terms.apply(value)) entries.add(new IndexEntry(index, term));
    });
    return entries;
  }
}
