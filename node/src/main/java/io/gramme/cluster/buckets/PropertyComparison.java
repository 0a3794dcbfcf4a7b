package io.gramme.cluster.buckets;

import io.gramme.cluster.buckets.PropertyRules.Problem;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Excerpt;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Compares the properties of a type or bucket in a backup with those in the ring that receives it.
 *
 * <p>A restore replaces only defaults, and only where the ring stores no keys. Any other difference
 * is a conflict: an operator has chosen the ring's value, or clients depend on it. A property
 * without effect is never a conflict, and keeps a value that the ring has set.
 */
public record PropertyComparison(Side backup, Side ring) {

  /** Only the creation of a type sets these. Earlier versions store some without an effect. */
  private static final Set<String> OF_CREATION =
      Set.of(
          BucketProperties.DATA_TYPE,
          BucketProperties.EFFECTIVE_DATA_TYPE,
          BucketProperties.CONSISTENT,
          BucketProperties.CONSENSUS,
          BucketProperties.PUT_ONCE);

  private static final Set<String> OF_SIBLINGS = Set.of("allow_mult", "last_write_wins");
  private static final String NOT_SET = "not set";

  /**
   * The properties in the backup or in the ring.
   *
   * @param effective the properties of the type or bucket
   * @param inherited those of a bucket's type, or the defaults of a type
   * @param own the properties that a bucket is known to set itself, also to an inherited value
   */
  public record Side(BucketProperties effective, BucketProperties inherited, Set<String> own) {

    public Side(BucketProperties effective, BucketProperties inherited) {
      this(effective, inherited, Set.of());
    }

    /** The side of a type that exists. */
    public static Side ofType(String type, BucketProperties effective) {
      BucketProperties defaults =
          BucketCatalog.EMPTY.ofType(type).orElse(BucketProperties.NEW_TYPE);
      Map<String, Object> own =
          effective.isConsistent()
              ? BucketProperties.ownOfConsistent(effective.replicas())
              : effective.dataType().map(BucketProperties::ownOf).orElse(Map.of());
      return new Side(effective, defaults.with(own));
    }

    /** The side of a type before the request that creates it like the wanted one. */
    public static Side ofNewType(BucketProperties wanted) {
      return inheriting(
          wanted.isConsistent()
              ? BucketProperties.newConsistentType(wanted.replicas())
              : wanted.dataType().map(BucketProperties::newType).orElse(BucketProperties.NEW_TYPE));
    }

    /** The side of a type or bucket without values of its own. */
    public static Side inheriting(BucketProperties inherited) {
      return new Side(inherited, inherited);
    }

    /** Whether a property is its own, or differs from the inherited one. */
    public boolean isSet(String name) {
      return own.contains(name) || !Objects.equals(valueOf(name), inherited.asMap().get(name));
    }

    /** The value of a property that decides the kind, without what earlier versions stored. */
    private Object inEffect(String name) {
      return name.equals(BucketProperties.CONSISTENT)
          ? effective.isConsistent()
          : effective.dataType().map(DataType::text).orElse(NOT_SET);
    }

    private Object valueOf(String name) {
      return effective.asMap().get(name);
    }
  }

  /**
   * A property that a restore does not change.
   *
   * @param description the name, both values, and the reason
   */
  public record Conflict(String property, String description) {

    /** Whether the ring's value would reject or hide data of a bucket with these properties. */
    public boolean losesDataOf(BucketProperties bucket) {
      return OF_CREATION.contains(property)
          || bucket.keepsSiblings() && OF_SIBLINGS.contains(property);
    }
  }

  /**
   * The property in which both differ and that no request can change: the convergent data type, or
   * whether they are consistent. Empty if they are of the same kind.
   */
  public Optional<String> differenceInKind() {
    if (backup.effective().isConsistent() != ring.effective().isConsistent())
      return Optional.of(BucketProperties.CONSISTENT);
    return backup.effective().dataType().equals(ring.effective().dataType())
        ? Optional.empty()
        : Optional.of(BucketProperties.DATA_TYPE);
  }

  /**
   * The conflicts, in the order of their properties. A bucket does not repeat those that it
   * inherits from its type, except a difference in kind.
   *
   * @param hasKeys whether the ring stores keys in the type or bucket; called at most once, and
   *     only if the result depends on it
   */
  public List<Conflict> conflicts(BooleanSupplier hasKeys) {
    Optional<String> kind = differenceInKind();
    if (kind.isPresent())
      return List.of(
          conflict(
              kind.get(),
              backup.inEffect(kind.get()),
              ring.inEffect(kind.get()),
              ", where it cannot change"));
    SortedMap<String, String> reasons = new TreeMap<>();
    for (Problem each : PropertyRules.problemsInCopy(change(Set.of()), ring.effective()))
      reasons.put(each.property(), ", which accepts " + each.permitted());
    List<String> defaults = new ArrayList<>();
    for (String name : differences().keySet()) {
      if (isInert(name)) continue;
      if (ring.isSet(name)) reasons.put(name, "");
      else if (backup.isSet(name)) defaults.add(name);
      else reasons.remove(name);
    }
    if (!defaults.isEmpty() && hasKeys.getAsBoolean())
      defaults.forEach(name -> reasons.put(name, ", which stores keys there"));
    return reasons.entrySet().stream()
        .map(each -> conflict(each.getKey(), each.getValue()))
        .toList();
  }

  /**
   * The values of the request that gives the ring the properties of the backup; empty if it needs
   * none.
   *
   * @param kept the properties whose values in the ring stay
   */
  public SortedMap<String, Object> change(Set<String> kept) {
    SortedMap<String, Object> change = differences();
    change.keySet().removeAll(kept);
    if (change.isEmpty() || differenceInKind().isPresent()) return new TreeMap<>();
    // A stored number above N means all replicas, but a request must not leave one.
    BucketProperties after = ring.effective().with(change);
    for (String name : BucketProperties.QUORUMS)
      if (after.asMap().get(name) instanceof Integer number && number > after.replicas())
        change.put(name, "all");
    return change;
  }

  /** Whether a bucket can keep the value of its type as its own, with an effect. */
  public static boolean canBeOwn(String name, BucketProperties bucket) {
    return !OF_CREATION.contains(name)
        && !name.equals(BucketProperties.RIAK_CONSISTENT)
        && !name.equals(BucketProperties.INDEXES)
        && !(bucket.isConsistent() && name.equals("n_val"))
        && !IneffectiveProperty.isInert(name, bucket);
  }

  /**
   * The own values of a bucket in the backup that equal those of its type in the ring. They change
   * nothing now, but protect the bucket from a later change of the type.
   */
  public SortedMap<String, Object> equalOwnValues() {
    SortedMap<String, Object> values = backup.effective().asMap();
    values.keySet().retainAll(backup.own());
    values.keySet().removeAll(differences().keySet());
    values.keySet().removeIf(name -> !canBeOwn(name, ring.effective()) || !isFree(name));
    return values;
  }

  /** The values of the request that creates the type of the backup. */
  public SortedMap<String, Object> creation(Set<String> kept) {
    SortedMap<String, Object> values = change(kept);
    if (backup.effective().isConsistent()) values.putAll(BucketProperties.CONSISTENT_FLAGS);
    if (backup.effective().putsOnce()) values.put(BucketProperties.PUT_ONCE, true);
    Optional<DataType> dataType = backup.effective().dataType();
    dataType.ifPresent(type -> values.put(BucketProperties.DATA_TYPE, type.text()));
    if (dataType.equals(Optional.of(DataType.HLL)))
      values.put(BucketProperties.PRECISION, backup.effective().precision());
    return values;
  }

  private SortedMap<String, Object> differences() {
    SortedMap<String, Object> differences = backup.effective().asMap();
    differences.entrySet().removeAll(ring.effective().asMap().entrySet());
    differences.keySet().removeAll(OF_CREATION);
    // A consistent type has the N of its ring.
    if (ring.effective().isConsistent()) differences.remove("n_val");
    // This property has no default, so "false" and "not set" are equal.
    if (backup.effective().hasFeed() == ring.effective().hasFeed())
      differences.remove(BucketProperties.CHANGES);
    if (backup.effective().indexes().equals(ring.effective().indexes()))
      differences.remove(BucketProperties.INDEXES);
    for (String name : BucketProperties.QUORUMS)
      if (isEquivalentQuorum(name)) differences.remove(name);
    differences.keySet().removeIf(name -> isInert(name) && !isFree(name));
    return differences;
  }

  private boolean isInert(String name) {
    return IneffectiveProperty.isInert(name, ring.effective());
  }

  /** Whether the ring has not set a property, and accepts the value of the backup. */
  private boolean isFree(String name) {
    Map<String, Object> value = Collections.singletonMap(name, backup.valueOf(name));
    return !ring.isSet(name) && PropertyRules.problemsIn(value, ring.effective()).isEmpty();
  }

  /** Whether the ring has the word that {@link #change} sends for a number above N. */
  private boolean isEquivalentQuorum(String name) {
    return "all".equals(ring.valueOf(name))
        && backup.effective().quorum(name).equals(ring.effective().quorum(name));
  }

  private Conflict conflict(String name, String reason) {
    return conflict(name, backup.valueOf(name), ring.valueOf(name), reason);
  }

  private static Conflict conflict(String name, Object inBackup, Object inRing, String reason) {
    return new Conflict(
        name,
        "%s is %s in the backup, but %s in the ring%s"
            .formatted(new Excerpt(name), shown(inBackup), shown(inRing), reason));
  }

  private static Excerpt shown(Object value) {
    return new Excerpt(Objects.toString(value, NOT_SET));
  }
}
