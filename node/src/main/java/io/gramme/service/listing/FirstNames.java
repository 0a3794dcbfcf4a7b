package io.gramme.service.listing;

import io.gramme.core.model.Blob;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * A page of a sorted listing: it keeps the first of all added names, in the order of their bytes.
 * After it has dropped a name, it also drops all later ones. Not thread-safe.
 */
final class FirstNames {

  private final int maxNames;
  private final long maxBytes;
  private final TreeSet<Blob> names = new TreeSet<>();
  private long bytes;
  private boolean isFull;

  /** The first name that was dropped, if {@link #isFull}. */
  private Blob firstDropped = Blob.EMPTY;

  /**
   * @param maxNames maximum number of names
   * @param maxBytes maximum size of all names together; a single name can exceed it
   */
  FirstNames(int maxNames, long maxBytes) {
    this.maxNames = maxNames;
    this.maxBytes = maxBytes;
  }

  /** Adds names, and drops the last ones beyond the limits. */
  void add(Collection<Blob> more) {
    for (Blob name : more)
      if ((!isFull || name.compareTo(firstDropped) < 0) && names.add(name)) bytes += name.size();
    while (names.size() > maxNames || bytes > maxBytes && names.size() > 1) {
      firstDropped = names.pollLast();
      bytes -= firstDropped.size();
      isFull = true;
    }
  }

  /** Whether a name was dropped. */
  boolean isFull() {
    return isFull;
  }

  /** Whether all names after this one would be dropped. */
  boolean endsBefore(Blob name) {
    boolean isBeyondEnd = isFull && firstDropped.compareTo(name) <= 0;
    return isBeyondEnd || names.size() >= maxNames && names.last().compareTo(name) <= 0;
  }

  List<Blob> sorted() {
    return List.copyOf(names);
  }
}
