package io.gramme.cli.copy.importing;

import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.IneffectiveProperty;
import io.gramme.cluster.buckets.PropertyComparison;
import io.gramme.cluster.buckets.PropertyComparison.Conflict;
import io.gramme.cluster.buckets.PropertyComparison.Side;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The properties of a type or bucket in a source, beside those in the ring. As in a restore, the
 * source replaces only defaults, and only where the ring stores no keys.
 */
final class SourceProperties {

  private final RingProperties ring;
  private final Item.Properties item;
  private final Scope scope;
  private final Optional<BucketProperties> existing;
  private final BucketProperties wanted;

  SourceProperties(RingProperties ring, Item.Properties item) {
    this.ring = ring;
    this.item = item;
    this.scope = item.scope();
    this.existing = ring.read(scope);
    Map<String, Object> values = new HashMap<>();
    BucketProperties.requestedDataType(item.values())
        .ifPresent(type -> values.putAll(BucketProperties.ownOf(type)));
    values.putAll(item.values());
    if (values.containsValue(null) || !(values.getOrDefault("n_val", 1) instanceof Integer))
      throw stopped("has a property that is null, or an n_val that is no number");
    if (BucketProperties.isConsistent(values) && scope.isType())
      values.putAll(
          BucketProperties.ownOfConsistent(BucketProperties.NEW_TYPE.with(values).replicas()));
    // An operator can create a consistent type for the keys of an ordinary one.
    else if (existing.filter(BucketProperties::isConsistent).isPresent())
      values
          .keySet()
          .removeAll(Set.of(BucketProperties.CONSISTENT, BucketProperties.RIAK_CONSISTENT));
    this.wanted = existing.orElse(BucketProperties.NEW_TYPE).with(values);
  }

  /**
   * Creates the type, or changes the properties.
   *
   * @param notes receives a sentence for each property that stays, or has no effect
   * @throws StoppedException if the ring would lose siblings or reject keys
   */
  void copy(Consumer<String> notes) {
    PropertyComparison comparison = comparison();
    List<Conflict> conflicts = harmless(comparison);
    for (Conflict conflict : conflicts)
      notes.accept(difference(conflict.property()) + ", which keeps its value.");
    if (scope.isType() && wanted.putsOnce() && !existing.orElse(wanted).putsOnce())
      notes.accept(
          difference(BucketProperties.PUT_ONCE) + ", where a put without a context overwrites.");
    Set<String> kept = conflicts.stream().map(Conflict::property).collect(Collectors.toSet());
    if (existing.isEmpty()) ring.create(scope, comparison.creation(kept));
    else if (!comparison.change(kept).isEmpty()) ring.change(scope, comparison.change(kept));
    if (!scope.isType()) ring.keepOwn(scope, comparison.backup());
    for (IneffectiveProperty each : IneffectiveProperty.among(item.values(), wanted))
      notes.accept(RingProperties.nameOf(scope) + ": " + each.sentence() + ".");
  }

  /**
   * Changes nothing.
   *
   * @throws StoppedException if {@link #copy} would stop at a conflict
   */
  void requireNoLoss() {
    harmless(comparison());
  }

  private List<Conflict> harmless(PropertyComparison comparison) {
    List<Conflict> conflicts =
        comparison.conflicts(() -> existing.isPresent() && ring.hasKeys(scope));
    for (Conflict conflict : conflicts)
      // The buckets of the type default can still have values of their own.
      if (conflict.losesDataOf(wanted) && !scope.equals(Scope.ofType(Bucket.DEFAULT_TYPE)))
        throw new StoppedException(
            Exit.REFUSED, difference(conflict.property()) + ". " + remedy(conflict));
    return conflicts;
  }

  private static String remedy(Conflict conflict) {
    return conflict.property().equals(BucketProperties.CONSISTENT)
        ? "Conditional writes would not be atomic, and the type cannot change: use a new ring."
        : "The ring would lose siblings or reject keys: set the source's value, or use a new ring.";
  }

  /** A sentence for each difference. */
  List<String> differences() {
    if (existing.isEmpty())
      return scope.isType()
          ? List.of(RingProperties.nameOf(scope) + ": only in the source")
          : List.of();
    PropertyComparison comparison = comparison();
    Optional<String> kind = comparison.differenceInKind();
    if (kind.isPresent()) return List.of(difference(kind.get()));
    return comparison.change(Set.of()).keySet().stream().map(this::difference).toList();
  }

  private PropertyComparison comparison() {
    if (scope.isType())
      return new PropertyComparison(
          Side.ofType(scope.type(), wanted),
          existing
              .map(it -> Side.ofType(scope.type(), it))
              .orElseGet(() -> Side.ofNewType(wanted)));
    BucketProperties type =
        ring.read(Scope.ofType(scope.type()))
            .orElseThrow(() -> stopped("has a type that neither the source nor this ring defines"));
    return new PropertyComparison(
        new Side(wanted, type, item.own()), new Side(existing.orElse(type), type));
  }

  private String difference(String name) {
    return "%s: %s is %s in the source, but %s in this ring"
        .formatted(
            RingProperties.nameOf(scope),
            new Excerpt(name),
            shown(wanted, name),
            shown(existing.orElse(BucketProperties.NEW_TYPE), name));
  }

  private static Excerpt shown(BucketProperties properties, String name) {
    if (name.equals(BucketProperties.CONSISTENT))
      return new Excerpt(String.valueOf(properties.isConsistent()));
    return new Excerpt(Objects.toString(properties.asMap().get(name), "not set"));
  }

  private StoppedException stopped(String predicate) {
    String origin = item.origin().isEmpty() ? "" : " in " + item.origin();
    return new StoppedException(
        Exit.REFUSED, "The " + RingProperties.nameOf(scope) + origin + " " + predicate + ".");
  }
}
