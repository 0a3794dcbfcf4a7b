package io.gramme.api.query;

import io.gramme.core.index.Continuation;
import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Blob;

/**
 * A valid query, with the part and the form of the results that its client requests.
 *
 * @param after the results begin after this entry
 * @param maxResults the size of a full page, at least 1
 * @param hasTerms whether a result is a term and a key; otherwise it is only a key
 */
public record ClientQuery(Query query, TermEntry after, long maxResults, boolean hasTerms) {

  /** The term of a result as the client receives it: its bytes, or decimal digits. */
  public Blob termOf(TermEntry result) {
    return query.range().index().text(result.term());
  }

  /** The continuation for the results after this one. */
  public String continuationAfter(TermEntry result) {
    return new Continuation(result, query.range().order()).text();
  }

  /** The size of a result without its separators. */
  int sizeOf(TermEntry result) {
    return result.key().size() + (hasTerms ? termOf(result).size() : 0);
  }
}
