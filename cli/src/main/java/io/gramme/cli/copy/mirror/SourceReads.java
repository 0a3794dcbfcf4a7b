package io.gramme.cli.copy.mirror;

import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.service.backup.RecordBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Reads the contents of some keys of one bucket when the first is needed, about a megabyte at a
 * time. Thread-safe.
 */
final class SourceReads {

  private static final long AHEAD_BYTES = 1 << 20;

  private final RingRecords source;
  private final List<Key> keys;
  private final Runnable afterReads;
  private final Map<Integer, Siblings> unused = new HashMap<>();
  private int keysPerRequest = RecordBatch.SLICE_ITEMS;

  private SourceReads(RingRecords source, List<Key> keys, Runnable afterReads) {
    this.source = source;
    this.keys = keys;
    this.afterReads = afterReads;
  }

  /**
   * Returns an entry for each key.
   *
   * @param afterReads runs before any content of the preceding reads is used, and throws to prevent
   *     that
   */
  static List<Item.Entry> entries(RingRecords source, List<Key> keys, Runnable afterReads) {
    SourceReads reads = new SourceReads(source, keys, afterReads);
    return IntStream.range(0, keys.size())
        .mapToObj(i -> new Item.Entry("", keys.get(i), () -> reads.take(i), 0))
        .toList();
  }

  private synchronized Content take(int place) {
    if (!unused.containsKey(place)) readFrom(place);
    return Content.of(unused.remove(place));
  }

  private void readFrom(int first) {
    Map<Integer, Siblings> read = new HashMap<>();
    long bytes = 0;
    for (int next = first; next < keys.size() && bytes < AHEAD_BYTES; ) {
      List<Key> some = keys.subList(next, Math.min(keys.size(), next + keysPerRequest));
      List<Siblings> page = source.read(some.get(0).bucket(), some).records();
      for (Siblings record : page) {
        read.put(next++, record);
        bytes += record.maxEncodedBytes();
      }
      // The node reads more records than it returns, so large ones are requested a few at a time.
      keysPerRequest = 2 * page.size();
    }
    afterReads.run();
    unused.putAll(read);
  }
}
