package io.gramme.cli.copy.mirror;

import com.google.common.collect.Sets;
import io.gramme.cli.copy.files.Selection;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.setup.RingSchema;
import io.gramme.cli.setup.SchemaComparison;
import io.gramme.cli.terminal.Program;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;

/**
 * The selected types and buckets of a ring.
 *
 * @param filled the buckets with keys
 * @param failure why some of those can be missing
 */
record Survey(
    RingSchema schema,
    Selection selection,
    Set<Bucket> filled,
    Optional<StoppedException> failure) {

  /** A round reads the feed of each. */
  static final int MAX_BUCKETS = 10_000;

  /**
   * What a ring stores for itself. A Redis client loads its scripts again when they are missing.
   */
  private static final Set<Scope> INTERNAL =
      Set.of(Scope.of(MirrorKeys.BUCKET), new Scope("redis", Blob.utf8("scripts")));

  /**
   * Reads the properties, and lists the buckets.
   *
   * @throws StoppedException if the properties cannot be read
   */
  static Survey of(Site site, Selection selection) {
    RingSchema schema = RingSchema.read(site.session());
    RingRecords records = site.records();
    Set<Bucket> filled = new ConcurrentSkipListSet<>(Bucket.ORDER);
    Failures failures = new Failures();
    failures.forEach(
        types(schema, selection),
        type ->
            records.forEachBucket(
                type,
                bucket -> {
                  if (includes(selection, Scope.of(bucket))) filled.add(bucket);
                  if (filled.size() > MAX_BUCKETS) throw tooMany();
                }));
    return new Survey(schema, selection, filled, failures.first());
  }

  private static CannotContinueException tooMany() {
    return new CannotContinueException(
        "A mirror copies at most "
            + MAX_BUCKETS
            + " buckets. Select some with --type or --bucket.");
  }

  private static List<String> types(RingSchema schema, Selection selection) {
    return schema.types().keySet().stream()
        .filter(type -> selection.contains(Scope.ofType(type)))
        .sorted()
        .toList();
  }

  /** Whether a mirror copies a type or bucket. */
  static boolean includes(Selection selection, Scope scope) {
    return selection.contains(scope) && !INTERNAL.contains(scope);
  }

  /** Returns this survey if it lacks no bucket, and throws its failure otherwise. */
  Survey whole() {
    if (failure.isPresent()) throw failure.get();
    return this;
  }

  List<String> types() {
    return types(schema, selection);
  }

  /** The buckets with keys, or with their own properties. */
  Set<Bucket> buckets() {
    Set<Bucket> all = new TreeSet<>(Bucket.ORDER);
    all.addAll(filled);
    for (Scope scope : schema.buckets().keySet())
      if (includes(selection, scope)) all.add(new Bucket(scope.type(), scope.bucket()));
    return all;
  }

  boolean hasFeed(Bucket bucket) {
    return schema.of(Scope.of(bucket)).filter(BucketProperties::hasFeed).isPresent();
  }

  /**
   * The changes that give another ring the selected properties of this one.
   *
   * @param kept the types and buckets that stay as they are
   */
  SchemaComparison comparedWith(RingSchema target, Set<Scope> kept) {
    return new SchemaComparison(
        schema.copyFor(target).only(scope -> includes(selection, scope) && !kept.contains(scope)),
        target);
  }

  /**
   * A conflict for each name of the selection that selects nothing, and so can be a typing error.
   *
   * @param copied the buckets that have had keys
   */
  Map<Scope, String> unknownNames(Set<Bucket> copied) {
    Map<Scope, String> reasons = new LinkedHashMap<>();
    for (String type : selection.types())
      if (!schema.types().containsKey(type))
        reasons.put(Scope.ofType(type), "the source has no such type. Check --type");
    if (failure.isPresent()) return reasons;
    Set<Blob> known =
        Sets.union(buckets(), copied).stream()
            .filter(it -> includes(selection, Scope.of(it)))
            .map(Bucket::name)
            .collect(Collectors.toSet());
    String type = selection.types().stream().findFirst().orElse(Bucket.DEFAULT_TYPE);
    for (String name : selection.buckets())
      if (!known.contains(Blob.utf8(name)))
        reasons.put(
            new Scope(type, Blob.utf8(name)),
            "the source has no keys and no properties in a bucket of this name. Check --bucket, or set gramme_changes=true on the bucket itself");
    return reasons;
  }

  /**
   * Checks that no mirror writes into this ring. A mirror gives its bucket properties, so a ring
   * without them needs no request.
   */
  void requireNoMirrorInto(Site source) {
    if (!schema.buckets().containsKey(Scope.of(MirrorKeys.BUCKET))) return;
    for (MirrorRecord other : MirrorKeys.all(source.records()).running())
      throw new CannotContinueException(
          ("The source is the target of a mirror from %s. A mirror has one direction, and is no"
                  + " part of a chain. To switch, run first: %s mirror end --node %s")
              .formatted(new Excerpt(other.source()), Program.NAME, source.name()));
  }
}
