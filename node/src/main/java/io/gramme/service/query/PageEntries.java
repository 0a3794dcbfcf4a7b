package io.gramme.service.query;

import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Blob;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The entries of a page in order: the results, and behind them the entries that wait for the read
 * of their own key or of an earlier one.
 */
final class PageEntries {

  /** The maximum number of reads in flight. */
  static final int MAX_READS = 16;

  private final int max;
  private final List<TermEntry> results = new ArrayList<>();
  private final Deque<TermEntry> waiting = new ArrayDeque<>();
  private final Set<TermEntry> undecided = new HashSet<>();
  private final Set<TermEntry> rejected = new HashSet<>();

  /** One read decides all waiting entries of its key. */
  private final Map<Blob, List<TermEntry>> reads = new HashMap<>();

  private TermEntry position;
  private long bytes;

  PageEntries(TermEntry after, int max) {
    this.position = after;
    this.max = max;
  }

  List<TermEntry> results() {
    return results;
  }

  /** The position up to which all entries are decided. */
  TermEntry position() {
    return position;
  }

  long heldBytes() {
    return bytes + (long) (results.size() + waiting.size()) * Source.ENTRY_OVERHEAD_BYTES;
  }

  boolean isDecided() {
    return waiting.isEmpty();
  }

  /** Whether the page is full if all waiting entries become results. */
  boolean isFull() {
    return results.size() + waiting.size() >= max || bytes >= Queries.MAX_PAGE_BYTES;
  }

  boolean acceptsEntry() {
    return !isFull() && reads.size() < MAX_READS;
  }

  /** Adds an entry that needs no read. */
  void add(TermEntry entry) {
    bytes += entry.size();
    waiting.add(entry);
    moveDecided();
  }

  /**
   * Adds an entry that needs a read.
   *
   * @return whether its key needs a new read
   */
  boolean addUndecided(TermEntry entry) {
    undecided.add(entry);
    add(entry);
    List<TermEntry> ofKey = reads.computeIfAbsent(entry.key(), key -> new ArrayList<>());
    ofKey.add(entry);
    return ofKey.size() == 1;
  }

  /**
   * Decides the entries of a key.
   *
   * @param found the entries of the merged siblings
   */
  void onRead(Blob key, Set<TermEntry> found) {
    for (TermEntry entry : reads.remove(key)) {
      undecided.remove(entry);
      if (!found.contains(entry)) rejected.add(entry);
    }
    moveDecided();
  }

  /** Removes all entries beyond the {@link #position}. */
  void removeWaiting() {
    for (TermEntry entry : waiting) bytes -= entry.size();
    waiting.clear();
    undecided.clear();
    rejected.clear();
    reads.clear();
  }

  /** The checks for empty sets avoid the hash of each entry. */
  private void moveDecided() {
    while (!waiting.isEmpty() && (undecided.isEmpty() || !undecided.contains(waiting.getFirst()))) {
      position = waiting.removeFirst();
      if (!rejected.isEmpty() && rejected.remove(position)) bytes -= position.size();
      else results.add(position);
    }
  }
}
