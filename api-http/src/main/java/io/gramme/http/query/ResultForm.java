package io.gramme.http.query;

import io.gramme.api.query.ClientQuery;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Blob;
import java.util.List;
import java.util.Map;

/**
 * The results of a query as JSON: keys, or objects of one term and its key.
 *
 * @param isEncoded whether keys and terms are percent-encoded, which preserves every byte;
 *     otherwise they are UTF-8
 */
record ResultForm(ClientQuery query, boolean isEncoded) {

  /** The field with the position of the next page. */
  static final String CONTINUATION = "continuation";

  /** The field with the results. */
  String name() {
    return query.hasTerms() ? "results" : "keys";
  }

  List<Object> shown(List<TermEntry> results) {
    return results.stream().map(this::shown).toList();
  }

  private Object shown(TermEntry result) {
    String key = text(result.key());
    return query.hasTerms() ? Map.of(termOf(result), key) : key;
  }

  /** In {@code $key} and {@code $bucket}, the term is the key. */
  String termOf(TermEntry result) {
    return text(query.query().range().index().hasEntries() ? query.termOf(result) : result.key());
  }

  private String text(Blob bytes) {
    return isEncoded ? PercentCode.encode(bytes) : bytes.text();
  }
}
