package io.gramme.cluster.buckets;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Excerpt;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A property that the store can only keep: a misspelt name, a name of the client's own, or a
 * feature of Riak that Gramme lacks.
 *
 * <p>Riak's clients send back the documents that they have read. A value that asks for no effect,
 * such as an empty list of hooks, is therefore not ineffective.
 *
 * @param name the name that the client sent
 * @param isOverruled whether the property has an effect only in types that are not consistent
 */
public record IneffectiveProperty(String name, boolean isOverruled) {

  /** The value that removes such a property. */
  static final String EMPTY = "";

  private static final String NO_HOOKS = "Gramme runs no hooks";
  private static final String NO_SEARCH = "Gramme has no search";
  private static final String NO_PRUNING = "Gramme does not prune contexts by this limit";
  private static final String NOT_CONSISTENT =
      "a read can return an outdated value; create a new bucket type with it";
  private static final String OVERRULED =
      "a consistent type asks a majority of the primaries, which sync each write";
  private static final String ALLOW_MULT = "allow_mult";

  /** The reasons for the names that are spelt correctly. */
  private static final Map<String, String> REASONS =
      Map.ofEntries(
          Map.entry("precommit", NO_HOOKS),
          Map.entry("postcommit", NO_HOOKS),
          Map.entry("search", NO_SEARCH),
          Map.entry("search_index", NO_SEARCH),
          Map.entry("big_vclock", NO_PRUNING),
          Map.entry("small_vclock", NO_PRUNING),
          Map.entry("old_vclock", NO_PRUNING),
          Map.entry("young_vclock", NO_PRUNING),
          Map.entry("backend", "all buckets of a node share one storage engine"),
          Map.entry("write_once", "clients can overwrite and delete the keys"),
          Map.entry("chash_keyfun", "all buckets use one hash function"),
          Map.entry("linkfun", "Gramme does not walk links"),
          Map.entry("repl", "Gramme does not replicate to other rings"),
          Map.entry("active", "a bucket type is always active"),
          Map.entry(BucketProperties.RIAK_CONSISTENT, NOT_CONSISTENT),
          Map.entry(BucketProperties.CONSISTENT, NOT_CONSISTENT),
          Map.entry(
              BucketProperties.CHANGES,
              "a version without change feeds has stored it; set it again"),
          Map.entry("rw", "deletes use the properties r and w, or the parameter rw"),
          Map.entry(ALLOW_MULT, "last_write_wins is true"),
          Map.entry(BucketProperties.PRECISION, "the datatype is not hll"),
          Map.entry(
              BucketProperties.DATA_TYPE,
              "a version without datatypes has stored it; create a new bucket type"));

  /** Riak's values for "off", beside the defaults in {@link BucketProperties#DEFAULT_TYPE}. */
  private static final Map<String, List<Object>> OFF =
      Map.ofEntries(
          Map.entry("active", List.of(true)),
          Map.entry("aae_tree_exclude", List.of(false)),
          Map.entry(BucketProperties.RIAK_CONSISTENT, List.of(false)),
          Map.entry(BucketProperties.CONSISTENT, List.of(false)),
          Map.entry("dvv_enabled", List.of(true)),
          Map.entry("has_postcommit", List.of(false, true)),
          Map.entry("has_precommit", List.of(false, true)),
          Map.entry("repl", List.of(false)),
          Map.entry("search", List.of(false)),
          Map.entry("search_index", List.of("_dont_index_")),
          Map.entry(BucketProperties.PRECISION, List.of(BucketProperties.DEFAULT_PRECISION)));

  /** Names with which Riak describes a bucket or a type. */
  private static final List<String> DESCRIPTIONS = List.of("name", "claimant");

  private static final Map<String, Object> DEFAULTS = BucketProperties.DEFAULT_TYPE.asMap();

  private static final Comparator<Scope> BY_NAME =
      Comparator.comparing(Scope::type).thenComparing(Scope::bucket);

  /** A property that has no effect in ordinary types. */
  public IneffectiveProperty(String name) {
    this(name, false);
  }

  /**
   * The ineffective properties among some values, sorted by name.
   *
   * @param values what a client sets for a bucket or a type
   * @param effective all properties of that bucket or type, with these values
   */
  public static List<IneffectiveProperty> among(
      Map<String, Object> values, BucketProperties effective) {
    return values.entrySet().stream()
        .filter(each -> !hasEffect(each.getKey(), each.getValue(), effective))
        .filter(each -> asksForEffect(each.getKey(), each.getValue()))
        .map(Map.Entry::getKey)
        .sorted()
        .map(name ->
            new IneffectiveProperty(
                name, effective.isConsistent() && ConsistentRules.ignores(name)))
        .toList();
  }

  /** The types and buckets that set ineffective properties, sorted by name, with these. */
  public static SortedMap<Scope, List<IneffectiveProperty>> in(BucketCatalog catalog) {
    SortedMap<Scope, List<IneffectiveProperty>> all = new TreeMap<>(BY_NAME);
    catalog
        .entries()
        .forEach((scope, entry) ->
            effective(catalog, scope)
                .map(effective -> among(entry.values(), effective))
                .filter(found -> !found.isEmpty())
                .ifPresent(found -> all.put(scope, found)));
    return all;
  }

  /**
   * Whether a value makes a property absent: it is empty, and the property can have no effect.
   * Entries store such a value, so that it merges like any other.
   */
  public static boolean isRemoval(String name, Object value, BucketProperties effective) {
    return EMPTY.equals(value) && isInert(name, effective);
  }

  /** Whether no value of a property has an effect in a type or bucket with these properties. */
  static boolean isInert(String name, BucketProperties effective) {
    if (effective.isConsistent() && ConsistentRules.ignores(name)) return true;
    return switch (name) {
      case BucketProperties.RIAK_CONSISTENT -> !effective.isConsistent();
      case BucketProperties.DATA_TYPE, BucketProperties.PRECISION ->
          !effective.isConsistent() && effective.dataType().isEmpty();
      default -> !PropertyNames.isReal(name);
    };
  }

  /** Whether a client can rely on its effect. The others only tune Riak's vector clocks. */
  public boolean canMislead() {
    return !NO_PRUNING.equals(REASONS.get(name)) && !name.equals("dvv_enabled");
  }

  /** The real property that the client probably meant; empty if no name is similar. */
  Optional<String> nearest() {
    return isOverruled || REASONS.containsKey(name)
        ? Optional.empty()
        : PropertyNames.nearest(name);
  }

  /** One line that names the property, and the nearest real one or the reason. */
  public String sentence() {
    String subject = new Excerpt(name) + " has no effect";
    if (isOverruled) return subject + ": " + OVERRULED;
    if (REASONS.containsKey(name)) return subject + ": " + REASONS.get(name);
    return nearest()
        .map(real -> subject + "; the nearest property is " + real)
        .orElse(subject + ": Gramme has no property with this or a similar name");
  }

  private static Optional<BucketProperties> effective(BucketCatalog catalog, Scope scope) {
    return scope.isType()
        ? catalog.ofType(scope.type())
        : catalog.of(new Bucket(scope.type(), scope.bucket()));
  }

  private static boolean hasEffect(String name, Object value, BucketProperties effective) {
    if (effective.isConsistent() && ConsistentRules.ignores(name)) return false;
    return switch (name) {
      case BucketProperties.CONSISTENT, BucketProperties.RIAK_CONSISTENT ->
          effective.isConsistent();
      case BucketProperties.CHANGES -> Boolean.FALSE.equals(value) || effective.hasFeed();
      case ALLOW_MULT -> !Boolean.TRUE.equals(value) || effective.keepsSiblings();
      case BucketProperties.DATA_TYPE -> effective.dataType().isPresent();
      case BucketProperties.PRECISION -> effective.dataType().equals(Optional.of(DataType.HLL));
      default -> PropertyNames.isReal(name);
    };
  }

  private static boolean asksForEffect(String name, Object value) {
    return !DESCRIPTIONS.contains(name)
        && !value.equals(EMPTY)
        && !value.equals(DEFAULTS.get(name))
        && !OFF.getOrDefault(name, List.of()).contains(value);
  }
}
