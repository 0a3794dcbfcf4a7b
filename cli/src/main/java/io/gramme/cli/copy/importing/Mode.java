package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.records.Content;
import io.gramme.core.model.Bucket;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** What a {@link Pass} does with the items of a source. One thread calls it, except for pages. */
interface Mode {

  /** An entry with its content. */
  record Loaded(Item.Entry entry, Content content) {}

  /** The work for the keys of one bucket. Thread-safe. */
  interface BucketWork {

    /**
     * Handles the first of some keys.
     *
     * @return their outcomes, at least one
     */
    List<Outcome> onKeys(List<Loaded> keys);
  }

  /** The name of the work, for its progress. */
  String name();

  /** Returns the number of items that an earlier run has finished. */
  long begin();

  void onProperties(Item.Properties properties);

  BucketWork open(Bucket bucket);

  /** Receives the outcomes of the next items, in the order of the batches. */
  void onOutcomes(List<Outcome> outcomes);

  /** The ring has acknowledged all items of the source before this position. */
  void onPosition(long position);

  /**
   * Passes on the buckets in which keys matter that the source has not returned.
   *
   * @param named the buckets that the source has named
   */
  void forEachSweptBucket(Set<Bucket> named, Consumer<Bucket> action);

  /** Whether it changes the ring. */
  default boolean writes() {
    return false;
  }
}
