package io.gramme.core.model;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import scala.Option;
import scala.collection.immutable.HashMap;
import scala.jdk.javaapi.CollectionConverters;

/**
 * An immutable map whose changed copies share its memory, so that a change takes logarithmic time.
 * It is Scala's hash trie as a Java map.
 */
public final class PersistentMap<K, V> extends AbstractMap<K, V> {

  private final HashMap<K, V> trie;

  private PersistentMap(HashMap<K, V> trie) {
    this.trie = trie;
  }

  public static <K, V> PersistentMap<K, V> empty() {
    return new PersistentMap<>(new HashMap<>());
  }

  /** The map itself if it is persistent. */
  public static <K, V> PersistentMap<K, V> copyOf(Map<K, V> map) {
    if (map instanceof PersistentMap<K, V> same) return same;
    PersistentMap<K, V> copy = empty();
    for (Map.Entry<K, V> each : map.entrySet()) copy = copy.with(each.getKey(), each.getValue());
    return copy;
  }

  /** This very map if it has an equal value for the key. */
  public PersistentMap<K, V> with(K key, V value) {
    return value.equals(get(key)) ? this : new PersistentMap<>(trie.updated(key, value));
  }

  /** This very map if it lacks the key. */
  public PersistentMap<K, V> without(K key) {
    return containsKey(key) ? new PersistentMap<>(trie.removed(key)) : this;
  }

  @Override
  @SuppressWarnings("unchecked") // a lookup only hashes and compares its key
  public V get(Object key) {
    Option<V> value = trie.get((K) key);
    return value.isEmpty() ? null : value.get();
  }

  @Override
  public V getOrDefault(Object key, V otherwise) {
    V value = get(key);
    return value == null ? otherwise : value;
  }

  @Override
  public boolean containsKey(Object key) {
    return get(key) != null;
  }

  @Override
  public int size() {
    return trie.size();
  }

  @Override
  public Set<Map.Entry<K, V>> entrySet() {
    return Collections.unmodifiableMap(CollectionConverters.asJava(trie)).entrySet();
  }

  /** The comparison of two persistent maps skips the parts that they share. */
  @Override
  public boolean equals(Object other) {
    return other instanceof PersistentMap<?, ?> map ? trie.equals(map.trie) : super.equals(other);
  }

  /** Scala's entries have other hash codes than those of Java. */
  @Override
  public int hashCode() {
    int hash = 0;
    for (Map.Entry<K, V> each : entrySet())
      hash += each.getKey().hashCode() ^ each.getValue().hashCode();
    return hash;
  }
}
