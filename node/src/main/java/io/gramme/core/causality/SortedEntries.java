package io.gramme.core.causality;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * An immutable map in the order of its keys. A state contains hundreds of them, most with one
 * entry, and lists take less time and memory than trees.
 *
 * @param keys keys in ascending order
 * @param values value of each key, in the same order
 */
public record SortedEntries<K extends Comparable<K>, V>(List<K> keys, List<V> values) {

  private static final SortedEntries<?, ?> NONE =
      new SortedEntries<Dot, Object>(List.of(), List.of());

  /** Receives the values that two maps have for a key. */
  @FunctionalInterface
  interface PairVisitor<K, V, W> {
    void visit(K key, V here, W there);
  }

  /** Collects entries whose keys are in ascending order. */
  static final class Builder<K extends Comparable<K>, V> {

    private final List<K> keys;
    private final List<V> values;

    Builder(int expectedSize) {
      keys = new ArrayList<>(expectedSize);
      values = new ArrayList<>(expectedSize);
    }

    /** Equal neighbours share one object. The elements that one write adds have equal nodes. */
    void add(K key, V value) {
      V previous = values.isEmpty() ? value : values.get(values.size() - 1);
      keys.add(key);
      values.add(previous.equals(value) ? previous : value);
    }

    SortedEntries<K, V> build() {
      return keys.isEmpty() ? none() : new SortedEntries<>(keys, values);
    }
  }

  public SortedEntries {
    keys = List.copyOf(keys);
    values = List.copyOf(values);
    if (keys.size() != values.size())
      throw new IllegalArgumentException(keys.size() + " keys, " + values.size() + " values");
    for (int i = 1; i < keys.size(); i++) {
      if (keys.get(i - 1).compareTo(keys.get(i)) >= 0)
        throw new IllegalArgumentException("keys out of order: " + keys);
    }
  }

  @SuppressWarnings("unchecked") // It contains no key and no value.
  public static <K extends Comparable<K>, V> SortedEntries<K, V> none() {
    return (SortedEntries<K, V>) NONE;
  }

  public static <K extends Comparable<K>, V> SortedEntries<K, V> of(K key, V value) {
    return new SortedEntries<>(List.of(key), List.of(value));
  }

  public static <K extends Comparable<K>, V> SortedEntries<K, V> copyOf(SortedMap<K, V> map) {
    return new SortedEntries<>(List.copyOf(map.keySet()), List.copyOf(map.values()));
  }

  public int size() {
    return keys.size();
  }

  public boolean isEmpty() {
    return keys.isEmpty();
  }

  public boolean containsKey(K key) {
    return Collections.binarySearch(keys, key) >= 0;
  }

  public V getOrDefault(K key, V missing) {
    int place = Collections.binarySearch(keys, key);
    return place >= 0 ? values.get(place) : missing;
  }

  public void forEach(BiConsumer<? super K, ? super V> visitor) {
    for (int i = 0; i < keys.size(); i++) visitor.accept(keys.get(i), values.get(i));
  }

  /**
   * Visits all keys of this map and another in their order.
   *
   * @param missingHere value of the keys that only the other map contains
   * @param missingThere value of the keys that only this map contains
   */
  <W> void forEachWith(
      SortedEntries<K, W> other, V missingHere, W missingThere, PairVisitor<K, V, W> visitor) {
    int i = 0;
    int j = 0;
    while (i < size() || j < other.size()) {
      int order =
          i == size() ? 1 : j == other.size() ? -1 : keys.get(i).compareTo(other.keys.get(j));
      K key = order <= 0 ? keys.get(i) : other.keys.get(j);
      V here = order <= 0 ? values.get(i++) : missingHere;
      W there = order >= 0 ? other.values.get(j++) : missingThere;
      visitor.visit(key, here, there);
    }
  }

  /** The entries with some of the keys. */
  public SortedEntries<K, V> only(Predicate<K> isKept) {
    for (K key : keys) if (!isKept.test(key)) return filtered(isKept);
    return this;
  }

  private SortedEntries<K, V> filtered(Predicate<K> isKept) {
    Builder<K, V> kept = new Builder<>(size());
    forEach((key, value) -> {
      if (isKept.test(key)) kept.add(key, value);
    });
    return kept.build();
  }

  /** The entries of both maps. The other map has the values of common keys. */
  public SortedEntries<K, V> with(SortedEntries<K, V> others) {
    if (isEmpty() || keys.equals(others.keys)) return others;
    if (others.isEmpty()) return this;
    SortedMap<K, V> all = new TreeMap<>();
    forEach(all::put);
    others.forEach(all::put);
    return copyOf(all);
  }
}
