package io.gramme.cli.setup;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.IneffectiveProperty;
import io.gramme.cluster.buckets.PropertyComparison.Side;
import io.gramme.core.codec.PercentCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The types and buckets of a ring, as one node has them.
 *
 * @param types all properties of each type
 * @param buckets the values that buckets set themselves
 */
public record RingSchema(
    Map<String, BucketProperties> types, Map<Scope, Map<String, Object>> buckets) {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final TypeReference<Map<String, Object>> VALUES = new TypeReference<>() {};

  public RingSchema {
    types = Map.copyOf(types);
    buckets = Map.copyOf(buckets);
  }

  /**
   * Reads them with the permission {@code observe}.
   *
   * @throws StoppedException if the request fails, or the node may have missed changes
   */
  public static RingSchema read(NodeSession session) {
    Map<String, BucketProperties> types = new HashMap<>();
    Map<Scope, Map<String, Object>> buckets = new HashMap<>();
    JsonNode all = new Requests(session).read("list the bucket types", "/admin/bucket-types");
    for (JsonNode type : all.path("types")) {
      String name = type.path("name").asText();
      types.put(name, BucketProperties.NEW_TYPE.with(valuesOf(type)));
      for (JsonNode bucket : type.path("buckets"))
        buckets.put(
            new Scope(name, PercentCode.decode(bucket.path("encoded_name").asText())),
            valuesOf(bucket));
    }
    return new RingSchema(types, buckets);
  }

  private static Map<String, Object> valuesOf(JsonNode entry) {
    return JSON.convertValue(entry.path("props"), VALUES);
  }

  /** The effective properties of a type or bucket; empty if the type does not exist. */
  public Optional<BucketProperties> of(Scope scope) {
    return Optional.ofNullable(types.get(scope.type()))
        .map(type -> type.with(buckets.getOrDefault(scope, Map.of())));
  }

  /** What clients have set, without the properties that have no effect. */
  public Schema own() {
    Map<Scope, Map<String, Object>> all = new HashMap<>();
    types.forEach((name, type) -> {
      Map<String, Object> values = changeable(type.asMap(), type);
      Side side = Side.ofType(name, type);
      values.keySet().removeIf(property -> !side.isSet(property));
      values.putAll(kindOf(type));
      if (!values.isEmpty() || BucketCatalog.EMPTY.ofType(name).isEmpty())
        all.put(Scope.ofType(name), values);
    });
    buckets.forEach((scope, own) -> {
      Map<String, Object> values = changeable(own, of(scope).orElseThrow());
      if (!values.isEmpty()) all.put(scope, values);
    });
    return new Schema(all, false);
  }

  /**
   * The schema that gives another ring the effective properties of this one. It also undoes there
   * what clients have reset or removed here. A bucket names no value that it inherits in both.
   */
  public Schema copyFor(RingSchema other) {
    Set<Scope> scopes = new HashSet<>(buckets.keySet());
    scopes.addAll(other.buckets.keySet());
    types.keySet().forEach(name -> scopes.add(Scope.ofType(name)));
    Map<Scope, Map<String, Object>> all = new HashMap<>();
    for (Scope scope : scopes) of(scope).ifPresent(it -> all.put(scope, whole(scope, it)));
    for (Scope scope : all.keySet()) {
      if (scope.isType()) continue;
      Map<String, Object> inherited = new HashMap<>(all.get(Scope.ofType(scope.type())));
      inherited.remove(BucketProperties.INDEXES);
      for (RingSchema ring : List.of(this, other))
        inherited.keySet().removeAll(ring.buckets.getOrDefault(scope, Map.of()).keySet());
      all.get(scope).entrySet().removeAll(inherited.entrySet());
    }
    return new Schema(all, true);
  }

  private static Map<String, Object> whole(Scope scope, BucketProperties properties) {
    Map<String, Object> values = changeable(properties.asMap(), properties);
    values.put(BucketProperties.CHANGES, properties.hasFeed());
    if (scope.isType()) values.putAll(kindOf(properties));
    return values;
  }

  /** The values that have an effect, in the form that a request can set. */
  private static Map<String, Object> changeable(
      Map<String, Object> stored, BucketProperties effective) {
    Map<String, Object> values = new HashMap<>(stored);
    values.keySet().removeAll(SchemaComparison.OF_KIND);
    IneffectiveProperty.among(stored, effective).forEach(each -> values.remove(each.name()));
    if (effective.isConsistent()) values.remove(SchemaComparison.REPLICAS);
    if (effective.indexes().isEmpty()) values.remove(BucketProperties.INDEXES);
    // A stored number above N means all replicas, but a request must not set one.
    for (String name : BucketProperties.QUORUMS)
      if (values.get(name) instanceof Integer number && number > effective.replicas())
        values.put(name, "all");
    return values;
  }

  /**
   * Whether a type must be created before all others. A node of 0.6.0 creates it by itself at the
   * first TTL of a datatype, and would then reject its creation.
   */
  public static boolean comesFirst(String type) {
    return type.equals("gramme-expiry");
  }

  /** The values that only the creation of a type sets. */
  static Map<String, Object> kindOf(BucketProperties type) {
    Map<String, Object> kind = new HashMap<>();
    type.dataType().ifPresent(it -> kind.put(BucketProperties.DATA_TYPE, it.text()));
    if (type.isConsistent()) kind.put(BucketProperties.CONSISTENT, true);
    if (type.putsOnce()) kind.put(BucketProperties.PUT_ONCE, true);
    return kind;
  }
}
