package io.gramme.cli.copy.files;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/**
 * The selected types, buckets and keys that an export writes. Each method throws {@link
 * StoppedException} if it cannot return all of them.
 */
interface ExportSource extends AutoCloseable {

  /** All properties of each type. */
  SortedMap<String, Map<String, Object>> types();

  /** The buckets in their {@link Bucket#ORDER}. Some can have neither keys nor properties. */
  List<Bucket> buckets();

  /** Whether the operator has named the buckets, so that one can be a typo. */
  boolean hasNamedBuckets();

  /** All properties of a bucket, in a new map. */
  Map<String, Object> properties(Bucket bucket);

  /**
   * Passes on the keys of a bucket that have a value, in their order and on this thread.
   *
   * @param after the name of the last key to leave out; empty for all keys
   */
  void forEach(Bucket bucket, Optional<Blob> after, BiConsumer<Key, Content> action);

  KeyCount countKeys();

  /**
   * The ids of the source, the current one first. A run continues an export that has stored one of
   * them.
   */
  List<String> versions();

  /** Fails if the source has become another one since it was opened. Backups never do. */
  default void requireUnchanged() {}

  @Override
  void close();

  /** The names of the properties that a bucket sets itself, as far as they are known. */
  Set<String> ownNames(Bucket bucket);

  /** The number of keys that {@link #forEach} has left out as expired; none in a running ring. */
  default long expiredKeys() {
    return 0;
  }

  /** The properties that a bucket does not inherit from its type. */
  default Map<String, Object> ownProperties(Bucket bucket) {
    Map<String, Object> inherited = new HashMap<>(types().get(bucket.type()));
    inherited.keySet().removeAll(ownNames(bucket));
    Map<String, Object> properties = properties(bucket);
    properties.entrySet().removeAll(inherited.entrySet());
    return properties;
  }

  /**
   * The properties that an export has of those that a client reads. Earlier versions store two
   * without effect, and an import could give them one.
   */
  static Map<String, Object> exported(JsonNode shown) {
    SortedMap<String, Object> properties =
        JsonObjects.MAPPER.convertValue(shown, new TypeReference<>() {});
    properties.remove("name");
    if (!properties.containsKey(BucketProperties.EFFECTIVE_DATA_TYPE))
      properties.remove(BucketProperties.DATA_TYPE);
    if (!BucketProperties.isConsistent(properties)) properties.remove(BucketProperties.CONSISTENT);
    return properties;
  }
}
