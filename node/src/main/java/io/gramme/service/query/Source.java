package io.gramme.service.query;

import io.gramme.core.index.IndexPage;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermOrder;
import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One replica of one partition during a page: its request, and its last response. */
final class Source {
  /** The objects around the bytes of an entry. */
  static final int ENTRY_OVERHEAD_BYTES = 112;

  /** A position up to which all entries are known. The end of the range follows all others. */
  record Reach(TermEntry position, boolean isEnd, TermOrder order) implements Comparable<Reach> {

    static Reach start(TermOrder order) {
      return new Reach(TermEntry.START, false, order);
    }

    Reach at(TermEntry other) {
      return new Reach(other, false, order);
    }

    Reach atEnd() {
      return new Reach(TermEntry.START, true, order);
    }

    boolean includes(TermEntry entry) {
      return isEnd || order.compare(entry, position) <= 0;
    }

    boolean isBeyond(Reach other) {
      return compareTo(other) > 0;
    }

    @Override
    public int compareTo(Reach other) {
      return isEnd || other.isEnd
          ? Boolean.compare(isEnd, other.isEnd)
          : order.compare(position, other.position);
    }
  }

  enum Request {
    NONE,
    AWAITED,
    /** Another replica is asked too. A late response still counts. */
    OVERDUE
  }

  private final NodeId node;
  private Request request = Request.NONE;
  private Optional<Obstacle> refusal = Optional.empty();
  private Reach reach;
  private List<TermEntry> entries = List.of();
  private Set<TermEntry> contested = Set.of();
  private int taken;
  private long heldBytes;

  Source(NodeId node, TermOrder order) {
    this.reach = Reach.start(order);
    this.node = node;
  }

  NodeId node() {
    return node;
  }

  Request request() {
    return request;
  }

  Optional<Obstacle> refusal() {
    return refusal;
  }

  Reach reach() {
    return reach;
  }

  /** The memory of the last response. Its entries stay in memory as candidates of the partition. */
  long heldBytes() {
    return heldBytes;
  }

  /** See {@link IndexPage#contested}. The first check avoids the hash of each entry. */
  boolean isContested(TermEntry entry) {
    return !contested.isEmpty() && contested.contains(entry);
  }

  void onAsked() {
    request = Request.AWAITED;
  }

  void onOverdue() {
    request = Request.OVERDUE;
  }

  /**
   * @param sharers the number of pages that share the memory of this page's position
   */
  void onPage(IndexPage page, int sharers) {
    request = Request.NONE;
    entries = page.entries();
    contested = page.contested();
    taken = 0;
    heldBytes = 0;
    for (TermEntry entry : entries) heldBytes += entry.size() + ENTRY_OVERHEAD_BYTES;
    if (page.isEnd()) {
      reach = reach.atEnd();
    } else if (!entries.isEmpty() && entries.get(entries.size() - 1).equals(page.last())) {
      // A decoded position is a second copy of the term.
      reach = reach.at(entries.get(entries.size() - 1));
    } else {
      reach = reach.at(page.last());
      heldBytes += page.last().size() / sharers;
    }
  }

  void onRefusal(Obstacle why) {
    request = Request.NONE;
    refusal = Optional.of(why);
  }

  /** Removes the entries up to a position, and returns them in order. */
  List<TermEntry> takeUpTo(Reach end) {
    int from = taken;
    while (taken < entries.size() && end.includes(entries.get(taken))) taken++;
    List<TermEntry> some = entries.subList(from, taken);
    if (taken == entries.size()) {
      entries = List.of();
      taken = 0;
    }
    return some;
  }
}
