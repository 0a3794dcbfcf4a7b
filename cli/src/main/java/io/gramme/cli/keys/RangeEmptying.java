package io.gramme.cli.keys;

import io.gramme.cli.copy.records.OrderedWork;
import io.gramme.cli.copy.records.RingRanges;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.core.model.Blob;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Lets the node delete the ranges of a large bucket. It never fails: {@link Emptying} follows, and
 * deletes or reports what is left.
 */
record RangeEmptying(RingRanges ranges, ProgressMeter meter) {

  private record Start(int partition, Blob after) {}

  void run() {
    ranges.size().ifPresent(this::deleteAll);
  }

  private void deleteAll(RingRanges.Size size) {
    Deque<Start> starts = new ArrayDeque<>();
    for (int partition = 0; partition < size.partitions(); partition++)
      starts.add(new Start(partition, Blob.EMPTY));
    try (var work = new OrderedWork<Optional<Start>>(next -> next.ifPresent(starts::add))) {
      while (!starts.isEmpty()) {
        Start start = starts.remove();
        work.submit(() -> delete(start));
        if (starts.isEmpty()) work.finish();
        meter.show("deleting", ranges.deleted(), size.keys(), RingRanges.Size.UNIT);
      }
    } finally {
      meter.end();
    }
  }

  /** Returns where the partition continues. */
  private Optional<Start> delete(Start start) {
    return ranges
        .delete(start.partition(), start.after())
        .filter(rest -> !rest.isEnd())
        .map(rest -> new Start(start.partition(), rest.last()));
  }
}
