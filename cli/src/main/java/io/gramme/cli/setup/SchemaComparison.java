package io.gramme.cli.setup;

import com.google.common.collect.Sets;
import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.setup.SchemaChange.CreateType;
import io.gramme.cli.setup.SchemaChange.DeclareIndex;
import io.gramme.cli.setup.SchemaChange.RemoveIndex;
import io.gramme.cli.setup.SchemaChange.SetProperties;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.IneffectiveProperty;
import io.gramme.cluster.buckets.PropertyComparison;
import io.gramme.cluster.buckets.PropertyRules;
import io.gramme.cluster.buckets.PropertyRules.Problem;
import io.gramme.core.datatypes.HyperLogLog;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Excerpt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The changes that make a ring match a schema, checked by the rules of a node.
 *
 * <p>A node does not show whether a bucket has inherited an index. After the indexes of a type have
 * changed, a second comparison can therefore find more.
 */
public final class SchemaComparison {

  static final String REPLICAS = "n_val";

  /** The properties that only the creation of a type sets. */
  static final Set<String> OF_KIND =
      Set.of(
          BucketProperties.DATA_TYPE,
          BucketProperties.EFFECTIVE_DATA_TYPE,
          BucketProperties.CONSISTENT,
          BucketProperties.RIAK_CONSISTENT,
          BucketProperties.CONSENSUS,
          BucketProperties.PUT_ONCE);

  /**
   * The reason why a type or bucket cannot match.
   *
   * @param property empty if the reason is the name of the bucket
   * @param isContradiction whether a ring without the type would accept the value
   */
  public record Objection(Scope scope, String property, boolean isContradiction, String reason) {

    public String sentence() {
      return RingProperties.nameOf(scope) + ": " + reason;
    }
  }

  private final boolean isExact;
  private final RingSchema ring;
  private final List<Objection> objections = new ArrayList<>();

  /** The types after their changes. */
  private final Map<String, BucketProperties> types;

  private final Set<String> rejectedTypes = new HashSet<>();
  private final List<SchemaChange> beforeTypes = new ArrayList<>();
  private final List<SchemaChange> fromTypes = new ArrayList<>();

  public SchemaComparison(Schema wanted, RingSchema ring) {
    this.isExact = wanted.isExact();
    this.ring = ring;
    this.types = new HashMap<>(ring.types());
    wanted
        .properties()
        .forEach((scope, values) -> {
          if (!scope.isType()) compareBucket(scope, values);
          else if (!compareType(scope, values)) rejectedTypes.add(scope.type());
        });
  }

  /** The changes in their order. A type or bucket with an objection has none. */
  public List<SchemaChange> changes() {
    return Stream.concat(beforeTypes.stream(), fromTypes.stream()).toList();
  }

  public List<Objection> objections() {
    return List.copyOf(objections);
  }

  private boolean compareType(Scope scope, Map<String, Object> values) {
    Optional<BucketProperties> existing = ring.of(scope);
    if (existing.isEmpty()) return create(scope, values);
    BucketProperties before = existing.get();
    if (contradicts(scope, values, before)) return false;
    Map<String, Object> change = differences(scope, values, before);
    if (!isValid(scope, values, change, before)) return false;
    if (!change.isEmpty()) fromTypes.add(new SetProperties(scope, change));
    types.put(scope.type(), before.with(change));
    return true;
  }

  private boolean create(Scope scope, Map<String, Object> values) {
    BucketProperties created = created(values);
    Map<String, Object> change = differences(scope, values, created);
    // The precision can only decrease, so a new type begins with the highest.
    BucketProperties before = created.dataType().map(BucketProperties::newType).orElse(created);
    if (!isValid(scope, values, change, before)) return false;
    types.put(scope.type(), created.with(change));
    change.putAll(RingSchema.kindOf(created));
    if (RingSchema.comesFirst(scope.type())) beforeTypes.add(0, new CreateType(scope, change));
    else fromTypes.add(new CreateType(scope, change));
    return true;
  }

  /** A new type of the kind that some values request, with the defaults for everything else. */
  private static BucketProperties created(Map<String, Object> values) {
    if (BucketProperties.requestsConsistent(values))
      return BucketProperties.newConsistentType(BucketProperties.NEW_TYPE.replicas())
          .with(
              BucketProperties.requestsPutOnce(values)
                  ? Map.of(BucketProperties.PUT_ONCE, true)
                  : Map.of());
    return BucketProperties.NEW_TYPE.with(
        BucketProperties.requestedDataType(values).map(BucketProperties::ownOf).orElse(Map.of()));
  }

  private boolean contradicts(Scope scope, Map<String, Object> values, BucketProperties type) {
    Map<String, Object> wanted = RingSchema.kindOf(created(values));
    Map<String, Object> existing = RingSchema.kindOf(type);
    for (String name :
        List.of(
            BucketProperties.DATA_TYPE, BucketProperties.CONSISTENT, BucketProperties.PUT_ONCE)) {
      boolean isNamed = isExact || wanted.containsKey(name) || isDenied(name, values);
      if (isNamed && !Objects.equals(wanted.get(name), existing.get(name)))
        return contradiction(scope, name, wanted.get(name), existing.get(name), "cannot change");
    }
    return type.dataType().equals(Optional.of(DataType.HLL))
        && values.get(BucketProperties.PRECISION) instanceof Integer precision
        && precision > type.precision()
        && precision <= HyperLogLog.MAX_PRECISION
        && contradiction(
            scope, BucketProperties.PRECISION, precision, type.precision(), "can only decrease");
  }

  private static boolean isDenied(String name, Map<String, Object> values) {
    return Boolean.FALSE.equals(values.get(name))
        || name.equals(BucketProperties.CONSISTENT)
            && Boolean.FALSE.equals(values.get(BucketProperties.RIAK_CONSISTENT));
  }

  private boolean contradiction(
      Scope scope, String name, Object wanted, Object existing, String rule) {
    String reason =
        "%s should be %s, but is %s in the ring, where it %s"
            .formatted(
                name, Objects.toString(wanted, "unset"), Objects.toString(existing, "unset"), rule);
    return objections.add(new Objection(scope, name, true, reason));
  }

  private void compareBucket(Scope scope, Map<String, Object> values) {
    if (rejectedTypes.contains(scope.type())) return;
    if (!types.containsKey(scope.type())) {
      objections.add(new Objection(scope, "", false, "there is no type " + scope.type()));
      return;
    }
    BucketProperties before = afterItsType(scope);
    Map<String, Object> change = differences(scope, values, before);
    if (!isValid(scope, values, change, before)) return;
    SortedMap<String, String> indexes = before.with(change).indexes().toProperty();
    change.remove(BucketProperties.INDEXES);
    if (!change.isEmpty()) stepsFor(scope, change).add(new SetProperties(scope, change));
    SortedMap<String, String> declared = before.indexes().toProperty();
    for (String name : declared.keySet())
      if (!indexes.containsKey(name)) fromTypes.add(new RemoveIndex(scope, name));
    indexes.entrySet().removeAll(declared.entrySet());
    indexes.forEach((name, field) -> fromTypes.add(new DeclareIndex(scope, name, field)));
  }

  /**
   * A bucket changes before its type if it can. Its writes would otherwise follow the type for a
   * moment, and expire or lose siblings.
   */
  private List<SchemaChange> stepsFor(Scope bucket, Map<String, Object> change) {
    boolean isPossible =
        ring.of(bucket).filter(now -> PropertyRules.problemsIn(change, now).isEmpty()).isPresent();
    return isPossible ? beforeTypes : fromTypes;
  }

  /** The properties of a bucket after the change of its type. */
  private BucketProperties afterItsType(Scope bucket) {
    BucketProperties type = types.get(bucket.type());
    BucketProperties properties = type.with(ring.buckets().getOrDefault(bucket, Map.of()));
    if (properties.indexes().equals(type.indexes())) return properties;
    Map<String, String> old = ring.types().get(bucket.type()).indexes().toProperty();
    Map<String, String> next = type.indexes().toProperty();
    Map<String, String> own = properties.indexes().toProperty();
    for (String name : Sets.union(old.keySet(), next.keySet()))
      if (Objects.equals(own.get(name), old.get(name)))
        own.compute(name, (index, field) -> next.get(index));
    return properties.with(Map.of(BucketProperties.INDEXES, own));
  }

  /** The values of the request, with all indexes that remain. */
  private Map<String, Object> differences(
      Scope scope, Map<String, Object> values, BucketProperties before) {
    Map<String, Object> all = before.asMap();
    Map<String, Object> change = new TreeMap<>(values);
    if (isExact) change.putIfAbsent(BucketProperties.INDEXES, Map.of());
    else if (values.get(BucketProperties.INDEXES) instanceof Map<?, ?> named) {
      Map<Object, Object> indexes = new LinkedHashMap<>(before.indexes().toProperty());
      indexes.putAll(named);
      change.put(BucketProperties.INDEXES, indexes);
    }
    all.put(BucketProperties.INDEXES, before.indexes().toProperty());
    all.put(BucketProperties.CHANGES, before.hasFeed());
    all.put(BucketProperties.CONSISTENT, before.isConsistent());
    all.put(BucketProperties.RIAK_CONSISTENT, before.isConsistent());
    all.put(BucketProperties.PUT_ONCE, before.putsOnce());
    change.entrySet().removeIf(each -> isAbsent(scope, each.getKey(), each.getValue(), before));
    all.keySet().removeIf(name -> isInherited(scope, name, before));
    change.entrySet().removeAll(all.entrySet());
    return change;
  }

  /** Whether a bucket has a value only from its type, and would follow a change of that. */
  private boolean isInherited(Scope scope, String name, BucketProperties before) {
    return !scope.isType()
        && PropertyComparison.canBeOwn(name, before)
        && !ring.buckets().getOrDefault(scope, Map.of()).containsKey(name);
  }

  /** Whether a value would remove a property without effect that is not set. */
  private boolean isAbsent(Scope scope, String name, Object value, BucketProperties before) {
    Map<String, Object> own =
        scope.isType() ? before.asMap() : ring.buckets().getOrDefault(scope, Map.of());
    return IneffectiveProperty.isRemoval(name, value, before)
        && IneffectiveProperty.among(own, before).stream().noneMatch(it -> it.name().equals(name));
  }

  private boolean isValid(
      Scope scope,
      Map<String, Object> values,
      Map<String, Object> change,
      BucketProperties before) {
    Map<String, String> reasons = new TreeMap<>();
    for (Problem each : PropertyRules.problemsIn(change, before))
      reasons.put(each.property(), new Excerpt(each.property()) + " accepts " + each.permitted());
    if (reasons.isEmpty())
      for (IneffectiveProperty each : IneffectiveProperty.among(values, before.with(change)))
        reasons.put(each.name(), each.sentence());
    if (before.isConsistent() && values.containsKey(REPLICAS))
      reasons.put(REPLICAS, "n_val has no effect: a consistent type has the N of its ring");
    reasons.forEach((name, reason) -> objections.add(new Objection(scope, name, false, reason)));
    return reasons.isEmpty();
  }
}
