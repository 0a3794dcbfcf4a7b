package io.gramme.api.query;

import io.gramme.api.keys.KeyRules;
import io.gramme.core.index.Continuation;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermExpression;
import io.gramme.core.index.TermOrder;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import java.util.List;

/**
 * An index query as a client has sent it.
 *
 * @param index the name of the index, in any case
 * @param terms the term of an exact query, or both ends of a range; {@code $bucket} needs none
 * @param expression {@code term_regex}; empty for none
 * @param continuation that of the page before; empty for none
 * @param maxResults {@link #UNLIMITED} for all results
 * @param asksForTerms {@code return_terms}
 */
public record QueryFields(
    Blob index,
    List<Blob> terms,
    Blob expression,
    String continuation,
    long maxResults,
    boolean asksForTerms,
    TermOrder order) {

  /** The {@code maxResults} of a query without pages. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  public QueryFields {
    terms = List.copyOf(terms);
    if (terms.size() > 2) throw new IllegalArgumentException(terms.size() + " terms");
  }

  /** The query of these fields in a bucket with these declarations. */
  public ClientQuery in(Bucket bucket, FieldIndexes declared) throws InvalidQueryException {
    if (maxResults < 1) throw new InvalidQueryException("max_results must be 1 or more");
    IndexName name =
        IndexName.parse(index).orElseThrow(() -> invalid(KeyRules.unknownIndexType(index.text())));
    if (name.needsDeclaration() && declared.only(name).isEmpty())
      throw invalid(
          "the bucket declares no index "
              + new Excerpt(index.text())
              + "; check its name and the bucket type");
    boolean hasTerms = asksForTerms && terms.size() == 2 && name.hasEntries();
    return new ClientQuery(
        query(bucket, range(name).in(order)).declaring(declared), after(), maxResults, hasTerms);
  }

  private TermRange range(IndexName name) throws InvalidQueryException {
    if (name.equals(IndexName.BUCKET)) return TermRange.ALL_KEYS;
    if (terms.isEmpty()) throw invalid("it needs a term, or the two ends of a range");
    Term from = term(name, terms.get(0));
    Term to = term(name, terms.get(terms.size() - 1));
    if (from.compareTo(to) > 0)
      throw invalid(
          "the first end of the range is above its second"
              + (name.hasNumbers() ? "" : " as a text")
              + "; the lower end comes first, also in descending order");
    return new TermRange(name, from, to);
  }

  private Term term(IndexName name, Blob text) throws InvalidQueryException {
    return name.term(text)
        .orElseThrow(() -> invalid(KeyRules.invalidTerm(index.text(), text.text())));
  }

  private Query query(Bucket bucket, TermRange range) throws InvalidQueryException {
    try {
      return new Query(bucket, range, TermExpression.parse(expression));
    } catch (IllegalArgumentException e) {
      throw invalid(e.getMessage());
    }
  }

  private TermEntry after() throws InvalidQueryException {
    if (continuation.isEmpty()) return TermEntry.START;
    return Continuation.parse(continuation)
        .filter(it -> it.order() == order)
        .orElseThrow(() -> invalid("the continuation must be that of the page before"))
        .after();
  }

  private static InvalidQueryException invalid(String cause) {
    return new InvalidQueryException("Invalid query: " + cause);
  }
}
