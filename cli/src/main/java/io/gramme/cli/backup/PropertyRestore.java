package io.gramme.cli.backup;

import io.gramme.cli.copy.records.RingProperties;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.setup.RingSchema;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.PropertyComparison;
import io.gramme.cluster.buckets.PropertyComparison.Conflict;
import io.gramme.cluster.buckets.PropertyComparison.Side;
import io.gramme.core.model.Bucket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives a ring the bucket types and properties of backups. It compares all of them before it
 * changes the first, see {@link PropertyComparison}. A repetition changes only what is left.
 */
final class PropertyRestore {

  static final String KEEP_OPTION = "--keep-properties";

  private static final int MAX_NAMED = 20;

  /** Supplies the buckets that have keys in the backups. It may repeat a bucket. */
  @FunctionalInterface
  interface BucketsWithKeys {
    void forEach(Consumer<Bucket> action);
  }

  /**
   * The changes in the ring.
   *
   * @param createdTypes the names of the new types
   * @param changed the number of other types and of buckets whose properties were set
   * @param kept a sentence for each conflict in which the ring's value stays
   */
  record Result(List<String> createdTypes, int changed, List<String> kept) {}

  private final BucketCatalog backup;
  private final RingProperties ring;
  private final boolean keepsConflicts;

  /** The types that the ring has before the restore. */
  private final Map<String, BucketProperties> existingTypes = new HashMap<>();

  private final Map<String, Boolean> typesWithKeys = new HashMap<>();

  /** Bounded by both catalogs: only a type or bucket with values of its own has an entry. */
  private final Map<Scope, List<Conflict>> conflicts = new HashMap<>();

  private final Set<String> losses = new LinkedHashSet<>();

  /**
   * @param keepsConflicts whether the ring's value stays in a conflict that loses no data
   */
  PropertyRestore(BucketCatalog backup, RingProperties ring, boolean keepsConflicts) {
    this.backup = backup;
    this.ring = ring;
    this.keepsConflicts = keepsConflicts;
  }

  /**
   * Compares, then changes the ring.
   *
   * @throws StoppedException for a conflict, before any change; or if a request fails
   */
  Result run(BucketsWithKeys buckets) {
    backup.types().forEach(this::compareType);
    configuredBuckets().forEach(this::compareBucket);
    buckets.forEach(this::compareBucketWithKeys);
    requireNoConflict();
    return change(buckets);
  }

  private List<Bucket> configuredBuckets() {
    return backup.entries().keySet().stream()
        .filter(scope -> !scope.isType() && backup.ofType(scope.type()).isPresent())
        .map(scope -> new Bucket(scope.type(), scope.bucket()))
        .sorted(Comparator.comparing(bucket -> RingProperties.nameOf(Scope.of(bucket))))
        .toList();
  }

  private void compareType(String type) {
    ring.read(Scope.ofType(type)).ifPresent(existing -> existingTypes.put(type, existing));
    compare(Scope.ofType(type), comparisonOf(type));
  }

  private void compareBucket(Bucket bucket) {
    Scope scope = Scope.of(bucket);
    Optional<BucketProperties> type = Optional.ofNullable(existingTypes.get(bucket.type()));
    Side inRing =
        type.map(inherited -> new Side(ring.read(scope).orElse(inherited), inherited))
            .orElseGet(() -> Side.inheriting(inBackup(bucket).inherited()));
    PropertyComparison comparison = new PropertyComparison(inBackup(bucket), inRing);
    if (comparison.differenceInKind().isEmpty()) compare(scope, comparison);
  }

  private void compareBucketWithKeys(Bucket bucket) {
    Scope scope = Scope.of(bucket);
    if (backup.ofType(bucket.type()).isEmpty()) {
      requireType(bucket);
      return;
    }
    if (!backup.entries().containsKey(scope)) compareBucket(bucket);
    BucketProperties properties = inBackup(bucket).effective();
    for (Scope each : List.of(Scope.ofType(bucket.type()), scope))
      conflictsOf(each, bucket)
          .filter(conflict -> conflict.losesDataOf(properties))
          .forEach(conflict -> losses.add(sentence(each, conflict)));
  }

  /** A backup copies its journal before its records, so a type can be newer than the journal. */
  private void requireType(Bucket bucket) {
    Scope type = Scope.ofType(bucket.type());
    if (ring.read(type).isEmpty())
      throw new StoppedException(
          NodeResponse.Exit.REFUSED,
          "Nothing was restored: the backups have keys of the "
              + RingProperties.nameOf(type)
              + ", but not its properties. Create the type in the ring first.");
  }

  private void compare(Scope scope, PropertyComparison comparison) {
    List<Conflict> found = comparison.conflicts(() -> hasKeys(scope));
    if (!found.isEmpty()) conflicts.put(scope, found);
  }

  /** One list of a type's buckets usually saves the lists of all of them. */
  private boolean hasKeys(Scope scope) {
    return existingTypes.containsKey(scope.type())
        && typesWithKeys.computeIfAbsent(scope.type(), type -> ring.hasKeys(Scope.ofType(type)))
        && (scope.isType() || ring.hasKeys(scope));
  }

  private void requireNoConflict() {
    List<String> sentences = keepsConflicts ? List.copyOf(losses) : sentences();
    if (sentences.isEmpty()) return;
    List<String> lines = new ArrayList<>();
    lines.add("Nothing was restored: properties of the ring differ from those of the backups.");
    sentences.stream().limit(MAX_NAMED).forEach(each -> lines.add("  " + each));
    if (sentences.size() > MAX_NAMED)
      lines.add("  and " + (sentences.size() - MAX_NAMED) + " more");
    lines.add(
        losses.isEmpty()
            ? "Set the values of the backups in the ring, or keep its own with " + KEEP_OPTION + "."
            : "The ring would lose siblings or reject keys. Set the values of the backups in it, or"
                + " restore into a new ring.");
    throw new StoppedException(
        NodeResponse.Exit.REFUSED, String.join(System.lineSeparator(), lines));
  }

  private Result change(BucketsWithKeys buckets) {
    List<String> created = new ArrayList<>();
    Set<Scope> changed = new HashSet<>();
    Comparator<String> order = Comparator.comparing(it -> !RingSchema.comesFirst(it));
    for (String type : backup.types().stream().sorted(order).toList()) {
      if (!existingTypes.containsKey(type)) {
        ring.create(Scope.ofType(type), comparisonOf(type).creation(keptOf(type)));
        created.add(type);
      } else {
        change(Scope.ofType(type), comparisonOf(type).change(keptOf(type)), changed);
      }
    }
    // A bucket can have an own value that equals the earlier one of its type, and shows only now.
    if (!changed.isEmpty())
      buckets.forEach(bucket -> {
        if (changed.contains(Scope.ofType(bucket.type()))) change(bucket, changed);
      });
    configuredBuckets().forEach(bucket -> change(bucket, changed));
    for (Bucket bucket : configuredBuckets()) ring.keepOwn(Scope.of(bucket), inBackup(bucket));
    return new Result(created, changed.size(), sentences());
  }

  private void change(Bucket bucket, Set<Scope> changed) {
    Scope scope = Scope.of(bucket);
    Set<String> kept =
        names(
            Stream.concat(
                conflictsOf(Scope.ofType(bucket.type()), bucket), conflictsOf(scope, bucket)));
    Side inRing = Side.inheriting(ring.read(scope).orElseThrow(() -> lostType(bucket)));
    change(scope, new PropertyComparison(inBackup(bucket), inRing).change(kept), changed);
  }

  private static StoppedException lostType(Bucket bucket) {
    return new StoppedException(
        NodeResponse.Exit.REFUSED,
        "The ring no longer has the bucket type " + bucket.type() + ". Repeat the command.");
  }

  private void change(Scope scope, Map<String, Object> values, Set<Scope> changed) {
    if (values.isEmpty()) return;
    ring.change(scope, values);
    changed.add(scope);
  }

  private PropertyComparison comparisonOf(String type) {
    BucketProperties wanted = backup.ofType(type).orElseThrow();
    return new PropertyComparison(
        Side.ofType(type, wanted),
        existingTypes.containsKey(type)
            ? Side.ofType(type, existingTypes.get(type))
            : Side.ofNewType(wanted));
  }

  private Side inBackup(Bucket bucket) {
    return new Side(
        backup.of(bucket).orElseThrow(),
        backup.ofType(bucket.type()).orElseThrow(),
        backup.ownProperties(Scope.of(bucket)).keySet());
  }

  /** The conflicts of a bucket, or those of its type that the bucket inherits. */
  private Stream<Conflict> conflictsOf(Scope scope, Bucket bucket) {
    return conflicts.getOrDefault(scope, List.of()).stream()
        .filter(each -> !scope.isType() || !inBackup(bucket).isSet(each.property()));
  }

  private Set<String> keptOf(String type) {
    return names(conflicts.getOrDefault(Scope.ofType(type), List.of()).stream());
  }

  private static Set<String> names(Stream<Conflict> some) {
    return some.map(Conflict::property).collect(Collectors.toSet());
  }

  private List<String> sentences() {
    return conflicts.entrySet().stream()
        .flatMap(each -> each.getValue().stream().map(it -> sentence(each.getKey(), it)))
        .sorted()
        .toList();
  }

  private static String sentence(Scope scope, Conflict conflict) {
    return RingProperties.nameOf(scope) + ": " + conflict.description();
  }
}
