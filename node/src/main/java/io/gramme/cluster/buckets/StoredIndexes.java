package io.gramme.cluster.buckets;

import com.fasterxml.jackson.core.JsonPointer;
import com.google.common.collect.Maps;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.IndexName;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The declared indexes in the stored values of a type or bucket. Each index is a value of its own,
 * so it merges like any property.
 *
 * <pre>
 *   gramme_index NAME   its field; false hides an index of the layers below; true says nothing
 *   gramme_indexes      all fields as one value, as versions up to 0.6.0 can store them
 * </pre>
 *
 * <p>The layers from below are: the type's one value, unless the bucket has one; the type's single
 * indexes; the bucket's one value; and its single indexes. Clients read the result as {@code
 * gramme_indexes}.
 *
 * @param values the stored values of one entry
 */
public record StoredIndexes(Map<String, Object> values) {

  static final StoredIndexes NONE = new StoredIndexes(Map.of());

  /**
   * The removals that an entry keeps. A further one needs all members, because one that has missed
   * the earliest would bring its index back.
   */
  public static final int MAX_REMOVED = 100;

  private static final String PREFIX = "gramme_index ";

  /**
   * The change of an entry that turns some declarations into others. It names only those that
   * differ.
   */
  public static Map<String, Object> change(FieldIndexes before, FieldIndexes after) {
    Map<String, Object> change = new HashMap<>();
    for (IndexName index : before.differingFrom(after)) {
      JsonPointer field = after.fields().get(index);
      change.put(PREFIX + index.bytes().text(), field == null ? Boolean.FALSE : field.toString());
    }
    return change;
  }

  private boolean hasSingleOnes() {
    return values.keySet().stream().anyMatch(StoredIndexes::isSingle);
  }

  /** Whether the entry says anything about indexes. */
  boolean hasAny() {
    return values.containsKey(BucketProperties.INDEXES) || hasSingleOnes();
  }

  /** Whether two entries store the same about indexes. */
  boolean saysSameAs(StoredIndexes other) {
    return ofIndexes().equals(other.ofIndexes());
  }

  private Map<String, Object> ofIndexes() {
    return Maps.filterKeys(values, name -> isSingle(name) || name.equals(BucketProperties.INDEXES));
  }

  /**
   * The declarations in effect.
   *
   * @param type the entry of a bucket's type; {@link #NONE} for a type
   */
  FieldIndexes above(StoredIndexes type) {
    return FieldIndexes.of(withSingleOnes(lowerLayers(type)));
  }

  /** The values as clients read them. */
  Map<String, Object> shownAbove(StoredIndexes type) {
    if (!hasAny()) return values;
    Map<String, Object> shown = new HashMap<>(values);
    shown.keySet().removeIf(StoredIndexes::isSingle);
    shown.put(BucketProperties.INDEXES, above(type).toProperty());
    return shown;
  }

  /**
   * The values to store for a change. A removal hides only what exists, so that a later index of
   * the type arrives.
   */
  Map<String, Object> toStore(Map<String, Object> change, StoredIndexes type) {
    Map<String, String> below = lowerLayers(type);
    Map<String, Object> stored = new HashMap<>(change);
    stored.replaceAll((name, value) ->
        isSingle(name) && value instanceof Boolean ? !below.containsKey(indexOf(name)) : value);
    return stored;
  }

  /** The names of the earliest removals beyond the limit. All nodes select the same ones. */
  List<String> surplus(Map<String, HybridTime> times) {
    return values.keySet().stream()
        .filter(name -> isSingle(name) && Boolean.TRUE.equals(values.get(name)))
        .sorted(
            Comparator.<String, HybridTime>comparing(times::get)
                .reversed()
                .thenComparing(name -> name))
        .skip(MAX_REMOVED)
        .toList();
  }

  /** Whether the values after a change lack a removal, because it was {@link #surplus}. */
  boolean losesRemovalIn(Map<String, Object> changed) {
    return values.keySet().stream().anyMatch(name -> isSingle(name) && !changed.containsKey(name));
  }

  private Map<String, String> lowerLayers(StoredIndexes type) {
    Map<String, String> fields =
        type.withSingleOnes(
            values.containsKey(BucketProperties.INDEXES) ? Map.of() : type.asOneValue());
    fields.putAll(asOneValue());
    return fields;
  }

  /** A value that is invalid in 0.3.0, and that an earlier version has stored, declares nothing. */
  private Map<String, String> asOneValue() {
    FieldIndexes all = FieldIndexes.of(values.getOrDefault(BucketProperties.INDEXES, Map.of()));
    return all.fields().size() > FieldIndexes.MAX_COUNT || all.hasLaterKinds()
        ? Map.of()
        : all.toProperty();
  }

  private Map<String, String> withSingleOnes(Map<String, String> below) {
    Map<String, String> fields = new HashMap<>(below);
    values.forEach((name, value) -> {
      if (!isSingle(name)) return;
      if (value instanceof String field) fields.put(indexOf(name), field);
      else if (Boolean.FALSE.equals(value)) fields.remove(indexOf(name));
    });
    return fields;
  }

  /** Whether a stored name is that of one index. */
  static boolean isSingle(String name) {
    return name.startsWith(PREFIX);
  }

  private static String indexOf(String name) {
    return name.substring(PREFIX.length());
  }
}
