package io.gramme.storage.records;

import com.google.common.collect.Maps;
import io.gramme.core.causality.Siblings;
import io.gramme.core.index.IndexTerm;
import io.gramme.core.index.RecordTerms;
import java.util.SortedMap;

/**
 * The value of an entry of a secondary index.
 *
 * @param expiresMillis as in {@link RecordTerms}
 * @param hasSiblings whether the record has several versions. In a bucket that no longer allows
 *     them, only the record shows whether a read has this term
 */
public record TermValue(long expiresMillis, boolean hasSiblings) {

  /** The entries of a record with these terms, each with its number on disk. */
  static SortedMap<IndexTerm, Long> encoded(SortedMap<IndexTerm, Long> terms, Siblings siblings) {
    return siblings.size() > 1 ? Maps.transformValues(terms, millis -> ~millis) : terms;
  }

  static TermValue decode(long stored) {
    return new TermValue(stored < 0 ? ~stored : stored, stored < 0);
  }

  /**
   * @param nowMillis milliseconds since 1970
   */
  public boolean hasExpired(long nowMillis) {
    return expiresMillis != RecordTerms.NEVER && expiresMillis <= nowMillis;
  }
}
