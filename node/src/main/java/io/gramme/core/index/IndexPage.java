package io.gramme.core.index;

import java.util.List;

/**
 * The result of an {@link IndexScan}.
 *
 * @param entries in order
 * @param last the last scanned position, after which the next page begins
 * @param isEnd whether nothing follows in the range
 */
public record IndexPage(List<TermEntry> entries, TermEntry last, boolean isEnd) {

  public IndexPage {
    entries = List.copyOf(entries);
  }
}
