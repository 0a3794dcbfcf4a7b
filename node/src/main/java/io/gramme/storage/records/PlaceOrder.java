package io.gramme.storage.records;

import io.gramme.core.merkle.HashPlace;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the keys of a bucket that begin with a prefix, in the order of their {@linkplain HashPlace
 * places}.
 *
 * <p>The index of the trees has that order, but also the keys of all other buckets. The records
 * have the wanted keys side by side, but all of them must be read to sort them. Both ways get the
 * same growing budget, so a search costs a few times the cheaper one. Used once.
 */
public final class PlaceOrder {

  /** The largest budget: entries of each tree, or records plus their KiB. */
  static final int MAX_BUDGET = 16_384;

  private static final int GROWTH = 4;

  /**
   * All wanted keys of some consecutive places.
   *
   * @param end the place after them; above the first
   * @param work the sum of what the search has taken from its budgets
   */
  public record Found(NavigableMap<Long, List<Key>> byPlace, long end, int work) {}

  private final PartitionEntries entries;
  private final Bucket bucket;
  private final Blob prefix;
  private final long from;
  private int work;

  PlaceOrder(PartitionEntries entries, Bucket bucket, Blob prefix, long from) {
    this.entries = entries;
    this.bucket = bucket;
    this.prefix = prefix;
    this.from = from;
  }

  /**
   * @param trees the numbers of replicas that have a tree
   * @param wanted the number of places with keys that suffices; the result can have more or fewer
   */
  Found find(List<Integer> trees, int wanted) {
    for (int budget = 2 * wanted; ; budget = Math.min(MAX_BUDGET, GROWTH * budget)) {
      Found indexed = inIndex(trees, wanted, budget);
      if (indexed.end() == HashPlace.END || indexed.byPlace().size() >= wanted) return indexed;
      Optional<Found> all = inRecords(budget);
      if (all.isPresent()) return all.get();
      if (budget >= MAX_BUDGET) return new Found(indexed.byPlace(), indexed.end(), work);
    }
  }

  private Found inIndex(List<Integer> trees, int wanted, int budget) {
    NavigableMap<Long, List<Key>> found = new TreeMap<>();
    long end = HashPlace.END;
    for (int replicas : trees) end = Math.min(end, inTree(replicas, wanted, budget, found));
    return new Found(found.headMap(end, false), end, work);
  }

  /** Returns the first place that it has not read. It never stops inside a place. */
  private long inTree(int replicas, int wanted, int budget, NavigableMap<Long, List<Key>> found) {
    int lastWork = work + budget;
    int enough = found.size() + wanted;
    long[] previous = {from};
    long[] end = {HashPlace.END};
    entries
        .writer()
        .scan(
            IndexKey.firstOf(entries.partition(), replicas, HashPlace.minHashOf(from)),
            IndexKey.endOf(entries.partition(), replicas),
            (bytes, value) -> {
              IndexKey entry = PartitionEntries.decodedIndexKey(bytes);
              long place = HashPlace.ofHash(entry.keyHash());
              if (place > previous[0] && (work >= lastWork || found.size() >= enough)) {
                end[0] = place;
                return false;
              }
              work++;
              previous[0] = place;
              if (isWanted(entry.key())) add(entry.key(), place, found);
              return true;
            });
    return end[0];
  }

  private Optional<Found> inRecords(int budget) {
    NavigableMap<Long, List<Key>> found = new TreeMap<>();
    int lastWork = work + budget;
    entries
        .writer()
        .scan(
            StoredKey.firstOf(entries.partition(), bucket, prefix),
            StoredKey.endOf(entries.partition(), bucket),
            (bytes, value) -> {
              Key key = PartitionEntries.decodedKey(bytes);
              if (!isWanted(key)) return false;
              add(key, HashPlace.of(key), found);
              work += 1 + (value.length >> 10);
              return work <= lastWork;
            });
    return work > lastWork
        ? Optional.empty()
        : Optional.of(new Found(found.tailMap(from, true), HashPlace.END, work));
  }

  private boolean isWanted(Key key) {
    int size = prefix.size();
    return key.bucket().equals(bucket)
        && key.name().size() >= size
        && Arrays.equals(key.name().bytes(), 0, size, prefix.bytes(), 0, size);
  }

  /** A key that moves between two trees can appear in both. */
  private static void add(Key key, long place, NavigableMap<Long, List<Key>> found) {
    List<Key> keys = found.computeIfAbsent(place, any -> new ArrayList<>(1));
    if (!keys.contains(key)) keys.add(key);
  }
}
