package io.gramme.core.index;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import java.util.function.Predicate;

/**
 * The request for the next entries of a range on one node. The page ends at the first of its
 * limits. It scans at least one entry, unless the subject of that entry is too long.
 *
 * @param after the position before the first entry; {@link TermEntry#START} to begin
 * @param filter selects entries by their {@linkplain TermRange#subject subject}
 * @param limit the maximum number of entries, 1 to {@link #MAX_ENTRIES}
 * @param maxBytes the size of the entries at which the page ends; {@link #MAX_BYTES} applies too
 * @param maxFilteredBytes the work of the filter at which the page ends: the size of the subjects,
 *     and one byte for each
 * @param maxSubjectBytes the size of the longest subject that the filter receives. The page ends
 *     before a longer one
 */
public record IndexScan(
    Query query,
    TermEntry after,
    Predicate<Blob> filter,
    int limit,
    long maxBytes,
    long maxFilteredBytes,
    long maxSubjectBytes) {

  /** The maximum number of entries on a page. */
  public static final int MAX_ENTRIES = 1_000;

  /** The maximum size of the entries on a page, except for the last entry: 128 KiB. */
  public static final long MAX_BYTES = 128 << 10;

  public IndexScan {
    if (limit < 1 || limit > MAX_ENTRIES) throw new IllegalArgumentException("limit " + limit);
  }

  /** A scan without a filter, and with the largest sizes. */
  public static IndexScan of(Bucket bucket, TermRange range, TermEntry after, int limit) {
    return new IndexScan(
        new Query(bucket, range),
        after,
        any -> true,
        limit,
        MAX_BYTES,
        Long.MAX_VALUE,
        Long.MAX_VALUE);
  }

  public Bucket bucket() {
    return query.bucket();
  }

  public TermRange range() {
    return query.range();
  }
}
