package io.gramme.cli.copy.records;

import io.gramme.core.model.Blob;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeEntry;
import io.gramme.service.bulk.Range;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/**
 * Merges the ranges of all partitions by name. For each partition, it holds one range and reads the
 * next. Used once, by one thread.
 */
final class MergedRanges implements AutoCloseable {

  private final RingRanges ranges;
  private final ExecutorService threads = OrderedWork.newThreads();
  private final PriorityQueue<Partition> byName =
      new PriorityQueue<>(Comparator.comparing(it -> it.entry.name()));

  MergedRanges(RingRanges ranges) {
    this.ranges = ranges;
  }

  /**
   * Passes on the entries after a name in their order, without a gap.
   *
   * @return whether it has passed on all
   */
  boolean forEach(Blob after, Consumer<RangeEntry> action) {
    Optional<Range> first = ranges.first(after);
    if (first.isEmpty()) return false;
    List<Partition> all = new ArrayList<>();
    all.add(new Partition(0, CompletableFuture.completedFuture(first)));
    for (int number = 1; number < first.get().partitions(); number++)
      all.add(new Partition(number, read(number, after)));
    for (Partition partition : all) if (!partition.advance()) return false;
    while (!byName.isEmpty()) {
      Partition lowest = byName.remove();
      action.accept(lowest.entry);
      if (!lowest.advance()) return false;
    }
    return true;
  }

  private CompletableFuture<Optional<Range>> read(int partition, Blob after) {
    return CompletableFuture.supplyAsync(() -> ranges.read(partition, after), threads);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  private final class Partition {
    private final int number;
    private Optional<CompletableFuture<Optional<Range>>> following;
    private Iterator<RangeEntry> entries = Collections.emptyIterator();
    private RangeEntry entry = RangeEntry.omitted(Blob.EMPTY);

    Partition(int number, CompletableFuture<Optional<Range>> first) {
      this.number = number;
      this.following = Optional.of(first);
    }

    /** Joins the queue with its next entry, if it has one. Returns false if a range is missing. */
    boolean advance() {
      while (!entries.hasNext()) {
        if (following.isEmpty()) return true;
        Optional<Range> range = following.get().join();
        if (range.isEmpty()) return false;
        entries = range.get().entries().iterator();
        following = range.filter(it -> !it.isEnd()).map(it -> read(number, it.last()));
      }
      entry = entries.next();
      byName.add(this);
      return true;
    }
  }
}
