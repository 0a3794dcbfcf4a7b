package io.gramme.storage.backup;

import io.gramme.buckets.BucketCatalog;
import io.gramme.buckets.BucketCatalog.Scope;
import io.gramme.model.Bucket;
import io.gramme.model.NodeId;
import io.gramme.model.PrintableText;
import io.gramme.ring.Ring;
import io.gramme.storage.backup.BackupCoverage.Cause;
import io.gramme.storage.backup.BackupCoverage.Gap;
import io.gramme.storage.backup.BackupCoverage.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the partitions that backups do not cover, by the rules of {@link BackupCoverage}. */
final class GapSearch {

  /**
   * Buckets with equal needs have equal gaps.
   *
   * @param replicas the {@code n_val}
   * @param old the number of replicas that have all keys without being filled
   * @param tooOld the positions of the sources that are too old for the bucket
   */
  private record Need(
      int replicas,
      int old,
      Set<BucketPast.Replica> filled,
      boolean isChecked,
      Set<Integer> tooOld) {}

  /** A gap without its buckets. */
  private record Lack(Cause cause, int replicas, List<Integer> partitions) {}

  private final Ring ring;
  private final List<Source> sources;
  private final Map<Need, List<Lack>> known = new HashMap<>();
  private final Map<Scope, List<Lack>> byScope = new HashMap<>();

  /**
   * @param sources the backups of the participants of the ring
   */
  GapSearch(
      Ring ring, BucketCatalog catalog, List<Source> sources, Function<Scope, BucketPast> pasts) {
    this.ring = ring;
    this.sources = sources;
    for (String type : catalog.types())
      add(Scope.ofType(type), catalog.ofType(type).orElseThrow().replicas(), pasts);
    for (Scope scope : catalog.entries().keySet())
      if (!scope.isType()) add(scope, catalog.replicasOf(bucketOf(scope)), pasts);
  }

  private void add(Scope scope, int replicas, Function<Scope, BucketPast> pasts) {
    BucketPast past = pasts.apply(scope);
    Set<Integer> tooOld =
        IntStream.range(0, sources.size())
            .filter(i -> isTooOld(sources.get(i), past))
            .boxed()
            .collect(Collectors.toSet());
    int old = Math.min(replicas, past.lowestReplicas());
    Need need = new Need(replicas, old, past.filled(), past.isChecked(), tooOld);
    byScope.put(scope, known.computeIfAbsent(need, this::lacks));
  }

  private boolean isTooOld(Source source, BucketPast past) {
    return source.age().isMuchOlder()
        || source.hasOlderRingThan(ring)
        || source.age().takenMillis() < past.createdMillis();
  }

  /** The gaps of all types, and of the buckets that differ from their type. */
  List<Gap> gaps() {
    Map<Lack, SortedSet<String>> names = new HashMap<>();
    byScope.forEach(
        (scope, lacks) -> {
          if (!scope.isType() && lacks.equals(byScope.get(Scope.ofType(scope.type())))) return;
          for (Lack lack : lacks)
            names.computeIfAbsent(lack, any -> new TreeSet<>()).add(nameOf(scope));
        });
    List<Gap> gaps = new ArrayList<>();
    names.forEach(
        (lack, all) ->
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
    byScope.forEach(
        (scope, lacks) ->
            missing.put(
                scope,
                lacks.stream()
                    .filter(lack -> lack.cause().isMissing())
                    .mapToInt(lack -> lack.partitions().size())
                    .sum()));
    return missing;
  }

  private List<Lack> lacks(Need need) {
    Map<Cause, List<Integer>> partitions = new HashMap<>();
    List<Source> current =
        IntStream.range(0, sources.size())
            .filter(i -> !need.tooOld().contains(i))
            .mapToObj(sources::get)
            .toList();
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
    if (!isCovered(sources, partition, need.replicas())) return Optional.of(Cause.NO_REPLICA);
    if (!isFilled(sources, need, partition))
      return Optional.of(need.isChecked() ? Cause.UNFILLED : Cause.UNCHECKED);
    if (!isFilled(current, need, partition)) return Optional.of(Cause.OUTDATED);
    List<Source> newest = current.stream().filter(each -> !each.age().isOlder()).toList();
    return isFilled(newest, need, partition) ? Optional.empty() : Optional.of(Cause.OLDER);
  }

  /** Whether the backups contain a replica that also has the keys of a lower {@code n_val}. */
  private boolean isFilled(List<Source> some, Need need, int partition) {
    List<Source> filled =
        some.stream()
            .filter(each -> need.filled().contains(new BucketPast.Replica(each.node(), partition)))
            .toList();
    return isCovered(some, partition, need.old()) || isCovered(filled, partition, need.replicas());
  }

  private boolean isCovered(List<Source> some, int partition, int replicas) {
    List<Source> storing =
        some.stream()
            .filter(
                each -> completeReplicas(each.ring(), partition, replicas).contains(each.node()))
            .toList();
    if (storing.stream().anyMatch(each -> !each.needsRepair())) return true;
    List<NodeId> all =
        completeReplicas(ring, partition, replicas).stream()
            .filter(ring.participants()::contains)
            .toList();
    return !all.isEmpty() && storing.stream().map(Source::node).toList().containsAll(all);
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
