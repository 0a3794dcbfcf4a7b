package io.gramme.core.index;

import io.gramme.core.model.Bucket;

/**
 * The entries that a client searches. The message of each {@link IllegalArgumentException} is a
 * sentence for the client.
 *
 * @param expression keeps the terms that contain a match
 */
public record Query(Bucket bucket, TermRange range, TermExpression expression) {

  /** The maximum size of each end of a range. No entry is larger. */
  public static final int MAX_TERM_BYTES = RecordTerms.MAX_BYTES;

  public Query {
    if (!expression.isAny() && range.index().kind() == IndexName.Kind.INTEGER)
      throw new IllegalArgumentException("term_regex does not apply to an index of integers");
    int longest = Math.max(range.from().bytes().size(), range.to().bytes().size());
    if (longest > MAX_TERM_BYTES)
      throw new IllegalArgumentException(
          "a term of a query has at most " + MAX_TERM_BYTES + " bytes, not " + longest);
  }

  /** A query without an expression. */
  public Query(Bucket bucket, TermRange range) {
    this(bucket, range, TermExpression.ANY);
  }
}
