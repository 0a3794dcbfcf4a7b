package io.gramme.cluster.buckets;

import com.google.common.hash.Hashing;
import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.core.causality.HybridTime;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * When each property of an entry was set. With these times, a change at a node that has missed an
 * earlier change does not undo it.
 *
 * <p>Versions up to 0.2.0 drop the times, and keep the later of two entries. A merge of two changes
 * is therefore an entry of its own, which is later than both.
 *
 * @param reset the properties that were set before this time are removed
 * @param byName the time of each stored property
 */
public record PropertyTimes(HybridTime reset, Map<String, HybridTime> byName) {

  static final PropertyTimes NONE = new PropertyTimes(HybridTime.ZERO, Map.of());

  public PropertyTimes {
    byName = Map.copyOf(byName);
  }

  /** The times of values that replace all earlier ones. */
  static PropertyTimes replacingAll(Set<String> names, HybridTime time) {
    return new PropertyTimes(time, Map.of()).with(names, names, time);
  }

  /** The times of the stored properties, after a change of some. */
  PropertyTimes with(Set<String> stored, Set<String> changed, HybridTime time) {
    Map<String, HybridTime> times = new HashMap<>();
    for (String name : stored) times.put(name, changed.contains(name) ? time : byName.get(name));
    return new PropertyTimes(reset, times);
  }

  /**
   * The entry with the latest value of each property. It is the later one if that lacks nothing.
   */
  static Entry merge(Entry one, Entry other) {
    Entry later = other.isLaterThan(one) ? other : one;
    Entry earlier = later == one ? other : one;
    if (later.times().isEmpty() || earlier.times().isEmpty() || !haveSameKind(one, other))
      return later;
    HybridTime reset = HybridTime.latest(later.times().get().reset, earlier.times().get().reset);
    Map<String, HybridTime> times = new HashMap<>();
    Map<String, Object> values = new HashMap<>();
    for (Entry entry : List.of(earlier, later))
      entry
          .times()
          .get()
          .byName
          .forEach((name, time) -> {
            if (time.compareTo(times.getOrDefault(name, reset)) < 0) return;
            times.put(name, time);
            values.put(name, entry.values().get(name));
          });
    Entry merged =
        new PropertyTimes(reset, times)
            .entry(later.time().next(), authorOf(earlier, later), values);
    return merged.times().equals(later.times()) ? later : merged;
  }

  /** The entry of values with these times. It keeps a limited number of removed indexes. */
  Entry entry(HybridTime time, String author, Map<String, Object> values) {
    Map<String, Object> kept = new HashMap<>(values);
    new StoredIndexes(values).surplus(byName).forEach(kept::remove);
    return new Entry(time, author, kept, Optional.of(with(kept.keySet(), Set.of(), time)));
  }

  /** Two nodes can create different kinds of types with one name. Their properties do not mix. */
  private static boolean haveSameKind(Entry one, Entry other) {
    Set<String> fixed =
        BucketProperties.isConsistent(one.values()) || BucketProperties.isConsistent(other.values())
            ? ConsistentRules.FIXED
            : Set.of(BucketProperties.EFFECTIVE_DATA_TYPE);
    return fixed.stream()
        .allMatch(name -> Objects.equals(one.values().get(name), other.values().get(name)));
  }

  /** A time and an author identify an entry, so merges of other entries need other authors. */
  private static String authorOf(Entry earlier, Entry later) {
    String both = earlier.time().packed() + " " + earlier.author() + " " + later.author();
    return "merge " + Hashing.farmHashFingerprint64().hashString(both, StandardCharsets.UTF_8);
  }

  /** The reset, and then the properties in the order of their names. */
  List<Long> encoded() {
    return Stream.concat(Stream.of(reset), new TreeMap<>(byName).values().stream())
        .map(HybridTime::packed)
        .toList();
  }

  /** Empty for an entry of a version without times. */
  static Optional<PropertyTimes> decode(List<Long> encoded, Set<String> names) {
    if (encoded.size() != names.size() + 1) return Optional.empty();
    Iterator<HybridTime> times = encoded.stream().map(HybridTime::new).iterator();
    HybridTime reset = times.next();
    Map<String, HybridTime> byName = new HashMap<>();
    for (String name : new TreeSet<>(names)) byName.put(name, times.next());
    return Optional.of(new PropertyTimes(reset, byName));
  }
}
