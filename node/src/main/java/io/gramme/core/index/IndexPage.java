package io.gramme.core.index;

import java.util.List;
import java.util.Set;

/**
 * The result of an {@link IndexScan}.
 *
 * @param entries in order
 * @param last the last scanned position, after which the next page begins
 * @param isEnd whether nothing follows in the range
 * @param contested the entries whose record may have a sibling without them. That sibling can have
 *     replaced the version from which another replica has the entry
 */
public record IndexPage(
    List<TermEntry> entries, TermEntry last, boolean isEnd, Set<TermEntry> contested) {

  public IndexPage {
    entries = List.copyOf(entries);
    contested = Set.copyOf(contested);
  }

  /** A page without contested entries. */
  public IndexPage(List<TermEntry> entries, TermEntry last, boolean isEnd) {
    this(entries, last, isEnd, Set.of());
  }
}
