package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.importing.Mode.BucketWork;
import io.gramme.cli.copy.importing.Mode.Loaded;
import io.gramme.cli.copy.records.Content;
import io.gramme.core.model.Bucket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Consecutive items of a source, whose keys have one bucket. One thread fills it, one runs it. */
final class Batch {

  private static final long MAX_BYTES = 512 << 10;

  private final List<Item> items = new ArrayList<>();
  private Optional<Bucket> bucket = Optional.empty();
  private BucketWork work = keys -> List.of();
  private long bytes;

  int size() {
    return items.size();
  }

  boolean accepts(Item item) {
    return !(item instanceof Item.Entry entry)
        || bytes + entry.bytes() <= MAX_BYTES
            && bucket.map(entry.key().bucket()::equals).orElse(true);
  }

  void add(Item.Entry entry, BucketWork ofBucket) {
    items.add(entry);
    bucket = Optional.of(entry.key().bucket());
    work = ofBucket;
    bytes += entry.bytes();
  }

  void add(Item.Rejected rejected) {
    items.add(rejected);
  }

  /** Returns one outcome per item. It holds the content of few large keys at a time. */
  List<Outcome> run() {
    List<Outcome> outcomes = new ArrayList<>();
    List<Loaded> loaded = new ArrayList<>();
    long loadedBytes = 0;
    for (Item item : items) {
      loadedBytes += load(item, loaded, outcomes);
      if (loadedBytes <= MAX_BYTES) continue;
      drain(loaded, outcomes);
      loadedBytes = 0;
    }
    drain(loaded, outcomes);
    return outcomes;
  }

  private static long load(Item item, List<Loaded> loaded, List<Outcome> outcomes) {
    if (!(item instanceof Item.Entry entry)) {
      outcomes.add(Outcome.of((Item.Rejected) item));
      return 0;
    }
    try {
      Content content = entry.content().get();
      loaded.add(new Loaded(entry, content));
      return ContentSize.of(content);
    } catch (RejectedKeyException e) {
      outcomes.add(Outcome.of(entry, Outcome.Kind.REJECTED, e.getMessage()));
      return 0;
    }
  }

  /** The node reads more records than it returns, so large ones are requested a few at a time. */
  private void drain(List<Loaded> loaded, List<Outcome> outcomes) {
    for (int size = loaded.size(); !loaded.isEmpty(); ) {
      List<Outcome> first = work.onKeys(List.copyOf(loaded.subList(0, size)));
      outcomes.addAll(first);
      loaded.subList(0, first.size()).clear();
      size = Math.min(loaded.size(), 2 * first.size());
    }
  }
}
