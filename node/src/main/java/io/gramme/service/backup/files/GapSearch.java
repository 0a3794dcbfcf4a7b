package io.gramme.service.backup.files;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.PrintableText;
import io.gramme.core.ring.Ring;
import io.gramme.service.backup.files.BackupCoverage.Cause;
import io.gramme.service.backup.files.BackupCoverage.Gap;
import io.gramme.service.backup.files.BackupCoverage.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Finds the partitions that backups do not cover, by the rules of {@link BackupCoverage}. */
final class GapSearch {

  /**
   * Buckets with equal needs have equal gaps.
   *
   * @param replicas the {@code n_val}
   * @param known the number of filled replicas, by those sources that know it
   * @param proven the same, but 1 if {@code n_val} may have risen without the knowledge of a source
   * @param current the positions of the sources that are recent enough for the bucket
   */
  private record Need(int replicas, int known, int proven, List<Integer> current) {}

  /** A gap without its buckets. */
  private record Lack(Cause cause, int replicas, List<Integer> partitions) {}

  private final Ring ring;
  private final BucketCatalog catalog;
  private final List<Source> sources;
  private final Map<Need, List<Lack>> byNeed = new HashMap<>();
  private final Map<Scope, List<Lack>> byScope = new HashMap<>();

  /**
   * @param sources the backups of the participants of the ring
   */
  GapSearch(
      Ring ring, BucketCatalog catalog, List<Source> sources, ToLongFunction<Scope> createdMillis) {
    this.ring = ring;
    this.catalog = catalog;
    this.sources = sources;
    for (String type : catalog.types())
      add(Scope.ofType(type), catalog.ofType(type).orElseThrow().replicas(), createdMillis);
    for (Scope scope : catalog.entries().keySet())
      if (!scope.isType()) add(scope, catalog.replicasOf(bucketOf(scope)), createdMillis);
  }

  private void add(Scope scope, int replicas, ToLongFunction<Scope> createdMillis) {
    long since = createdMillis.applyAsLong(scope);
    List<Integer> current = new ArrayList<>();
    int known = replicas;
    boolean isKnownToAll = true;
    for (int i = 0; i < sources.size(); i++) {
      Source source = sources.get(i);
      if (source.isOutdatedIn(ring) || source.age().takenMillis() < since) continue;
      current.add(i);
      Optional<Integer> filled = source.filled().countOf(scope);
      known = Math.min(known, filled.orElse(replicas));
      isKnownToAll &= filled.isPresent();
    }
    int proven = isKnownToAll || !catalog.mayHaveRisen(scope) ? known : 1;
    byScope.put(
        scope, byNeed.computeIfAbsent(new Need(replicas, known, proven, current), this::lacks));
  }

  /** The gaps of all types, and of the buckets that differ from their type. */
  List<Gap> gaps() {
    Map<Lack, SortedSet<String>> names = new HashMap<>();
    byScope.forEach((scope, lacks) -> {
      if (!scope.isType() && lacks.equals(byScope.get(Scope.ofType(scope.type())))) return;
      for (Lack lack : lacks)
        names.computeIfAbsent(lack, any -> new TreeSet<>()).add(nameOf(scope));
    });
    List<Gap> gaps = new ArrayList<>();
    names.forEach((lack, all) ->
        gaps.add(new Gap(lack.cause(), lack.replicas(), List.copyOf(all), lack.partitions())));
    gaps.sort(
        Comparator.comparing(Gap::cause)
            .thenComparing(Gap::replicas)
            .thenComparing(gap -> gap.buckets().get(0)));
    return gaps;
  }

  /** The number of missing partitions of each type, and of each bucket with properties. */
  Map<Scope, Integer> missingByScope() {
    Map<Scope, Integer> missing = new HashMap<>();
    byScope.forEach((scope, lacks) ->
        missing.put(scope, lacks.stream().mapToInt(lack -> lack.partitions().size()).sum()));
    return missing;
  }

  private List<Lack> lacks(Need need) {
    Map<Cause, List<Integer>> partitions = new HashMap<>();
    List<Source> current = need.current().stream().map(sources::get).toList();
    for (int partition = 0; partition < ring.partitions(); partition++) {
      Optional<Cause> cause = causeOfGap(need, current, partition);
      if (cause.isPresent())
        partitions.computeIfAbsent(cause.get(), any -> new ArrayList<>()).add(partition);
    }
    return Stream.of(Cause.values())
        .filter(partitions::containsKey)
        .map(cause -> new Lack(cause, need.replicas(), partitions.get(cause)))
        .toList();
  }

  private Optional<Cause> causeOfGap(Need need, List<Source> current, int partition) {
    int replicas = need.replicas();
    if (isCovered(current, partition, need.proven(), replicas)) return Optional.empty();
    if (isCovered(current, partition, need.known(), replicas)) return Optional.of(Cause.UNCHECKED);
    if (isCovered(current, partition, replicas, replicas)) return Optional.of(Cause.UNFILLED);
    return Optional.of(
        isCovered(sources, partition, replicas, replicas) ? Cause.OUTDATED : Cause.NO_REPLICA);
  }

  /**
   * Whether the backups contain a replica with all keys, or else all replicas that the ring has.
   */
  private boolean isCovered(List<Source> some, int partition, int filled, int replicas) {
    if (storing(some, partition, filled).anyMatch(each -> !each.needsRepair())) return true;
    List<NodeId> all =
        completeReplicas(ring, partition, replicas).stream()
            .filter(ring.participants()::contains)
            .toList();
    return !all.isEmpty()
        && storing(some, partition, replicas).map(Source::node).toList().containsAll(all);
  }

  private static Stream<Source> storing(List<Source> some, int partition, int replicas) {
    return some.stream()
        .filter(each -> completeReplicas(each.ring(), partition, replicas).contains(each.node()));
  }

  /** During a transfer, these are the old replicas. */
  private static List<NodeId> completeReplicas(Ring ring, int partition, int replicas) {
    List<NodeId> all = ring.originList(partition);
    return all.subList(0, Math.min(replicas, all.size()));
  }

  private static Bucket bucketOf(Scope scope) {
    return new Bucket(scope.type(), scope.bucket());
  }

  private static String nameOf(Scope scope) {
    if (scope.isType()) return "type " + scope.type();
    String name = "bucket " + PrintableText.of(scope.bucket().text());
    return scope.type().equals(Bucket.DEFAULT_TYPE) ? name : name + " of type " + scope.type();
  }
}
