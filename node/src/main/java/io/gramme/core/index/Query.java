package io.gramme.core.index;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.util.List;

/**
 * The entries that a client searches. The message of each {@link IllegalArgumentException} is a
 * sentence for the client.
 *
 * @param expression keeps the terms that contain a match
 * @param declared the declaration of the index at the start of the request, or none. A replica
 *     counts only if it has built exactly this one
 * @param reconciliation that of reads. A record keeps the siblings of a time when its bucket
 *     allowed them, and a query omits those that a read omits
 */
public record Query(
    Bucket bucket,
    TermRange range,
    TermExpression expression,
    FieldIndexes declared,
    Reconciliation reconciliation) {

  /** The maximum size of each end of a range. No entry is larger. */
  public static final int MAX_TERM_BYTES = RecordTerms.MAX_BYTES;

  public Query {
    declared = declared.only(range.index());
    if (!expression.isAny() && range.index().hasNumbers())
      throw new IllegalArgumentException(
          "term_regex does not apply to an index of integers or numbers");
    int longest = Math.max(range.from().bytes().size(), range.to().bytes().size());
    if (longest > MAX_TERM_BYTES)
      throw new IllegalArgumentException(
          "a term of a query has at most " + MAX_TERM_BYTES + " bytes, not " + longest);
  }

  /** A query of an index without a declaration. */
  public Query(Bucket bucket, TermRange range, TermExpression expression) {
    this(bucket, range, expression, FieldIndexes.NONE, Reconciliation.KEEP_SIBLINGS);
  }

  /** A query without an expression. */
  public Query(Bucket bucket, TermRange range) {
    this(bucket, range, TermExpression.ANY);
  }

  /** This query in a bucket with these declarations. */
  public Query declaring(FieldIndexes others) {
    return new Query(bucket, range, expression, others, reconciliation);
  }

  /** This query in a bucket that resolves siblings in this way. */
  public Query resolving(Reconciliation other) {
    return new Query(bucket, range, expression, declared, other);
  }

  /** This query with its results in an order. */
  public Query in(TermOrder order) {
    return new Query(bucket, range.in(order), expression, declared, reconciliation);
  }

  /** See {@link TermRange#entriesOf}. */
  public List<TermEntry> entriesOf(Blob key, Siblings siblings, long nowMillis) {
    return range.entriesOf(
        new Key(bucket, key), reconciliation.resolve(siblings), declared, nowMillis);
  }

  /** Whether a page needs one scan of each node. Otherwise it needs one of each replica. */
  public boolean sharesScans() {
    return range.index().hasEntries();
  }
}
