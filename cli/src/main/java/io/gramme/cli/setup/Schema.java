package io.gramme.cli.setup;

import com.google.common.collect.Maps;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The wanted properties of some types and buckets.
 *
 * @param properties JSON values by their names, as in the request that creates a type
 * @param isExact whether a named type or bucket must also lack what is not named: a data type,
 *     consistency, and indexes
 */
public record Schema(Map<Scope, Map<String, Object>> properties, boolean isExact) {

  /** Each type is followed by its buckets. */
  public static final Comparator<Scope> ORDER =
      Comparator.comparing(Scope::type).thenComparing(Scope::bucket);

  public Schema {
    SortedMap<Scope, Map<String, Object>> sorted = new TreeMap<>(ORDER);
    properties.forEach(
        (scope, values) -> sorted.put(scope, Collections.unmodifiableMap(new TreeMap<>(values))));
    properties = Collections.unmodifiableMap(sorted);
  }

  /** The part for some types and buckets. */
  public Schema only(Predicate<Scope> isSelected) {
    return new Schema(Maps.filterKeys(properties, isSelected::test), isExact);
  }
}
