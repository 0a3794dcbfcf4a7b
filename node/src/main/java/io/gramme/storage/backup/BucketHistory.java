package io.gramme.storage.backup;

import io.gramme.buckets.BucketCatalog;
import io.gramme.buckets.BucketCatalog.Entry;
import io.gramme.buckets.BucketCatalog.Scope;
import io.gramme.buckets.BucketProperties;
import io.gramme.buckets.PlacedEntry;
import io.gramme.causality.HybridTime;
import io.gramme.causality.LocalRecord;
import io.gramme.model.Bucket;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the {@link BucketPast} in backups. Their journals contain the last few hundred changes of
 * properties, and each record contains the number of its replicas. Add all changes before the first
 * record. Not thread-safe.
 */
final class BucketHistory {

  private static final String REPLICAS = "n_val";

  /** A time in which a bucket had one number of replicas, without its end. */
  private record Period(int replicas, HybridTime from, HybridTime until) {

    boolean contains(HybridTime time) {
      return time.compareTo(from) >= 0 && time.compareTo(until) < 0;
    }
  }

  /** The {@code n_val} after each change; empty if the scope has none of its own. */
  private final Map<Scope, NavigableMap<HybridTime, Optional<Integer>>> changes = new HashMap<>();

  private final Map<Scope, Long> created = new HashMap<>();
  private final Map<Scope, Period> lowestPeriods = new HashMap<>();
  private final Map<Scope, Integer> lowestInRecords = new HashMap<>();
  private final Map<Scope, Set<BucketPast.Replica>> filled = new HashMap<>();
  private BucketCatalog catalog = BucketCatalog.EMPTY;

  /**
   * Adds the changes of properties in a backup, in any order.
   *
   * @param takenMillis the start of the backup. Its scopes count as created by then, whatever the
   *     clock of their author was
   */
  void add(List<PlacedEntry> entries, long takenMillis) {
    catalog = catalog.with(entries);
    for (PlacedEntry each : entries) {
      Entry entry = each.entry();
      created.merge(each.scope(), Math.min(entry.time().millis(), takenMillis), Math::min);
      changes
          .computeIfAbsent(each.scope(), any -> new TreeMap<>())
          .put(
              entry.time(),
              entry.values().get(REPLICAS) instanceof Integer own
                  ? Optional.of(own)
                  : Optional.empty());
    }
  }

  /** Adds a record that a replica stores. */
  void add(BucketPast.Replica replica, Bucket bucket, LocalRecord record) {
    if (record.siblings().isEmpty()) return;
    Scope scope =
        changes.containsKey(Scope.of(bucket)) ? Scope.of(bucket) : Scope.ofType(bucket.type());
    int replicas = record.policy().replicas();
    Period lowest = lowestPeriod(scope);
    if (replicas < catalog.replicasOf(bucket)) lowestInRecords.merge(scope, replicas, Math::min);
    else if (lowest.replicas() < replicas && lowest.contains(record.siblings().latestTime()))
      filled.computeIfAbsent(scope, any -> new HashSet<>()).add(replica);
  }

  /** The properties after all changes. */
  BucketCatalog catalog() {
    return catalog;
  }

  BucketPast of(Scope scope) {
    long since = Math.max(createdMillis(scope), createdMillis(Scope.ofType(scope.type())));
    int inJournals = lowestPeriod(scope).replicas();
    int inRecords = lowestInRecords.getOrDefault(scope, inJournals);
    return inRecords < inJournals
        ? new BucketPast(since, inRecords, Set.of(), true)
        : new BucketPast(since, inJournals, filled.getOrDefault(scope, Set.of()), true);
  }

  private long createdMillis(Scope scope) {
    return scope.isType() && isBuiltIn(scope.type()) ? 0 : created.getOrDefault(scope, 0L);
  }

  private static boolean isBuiltIn(String type) {
    return BucketCatalog.EMPTY.types().contains(type);
  }

  private Period lowestPeriod(Scope scope) {
    return lowestPeriods.computeIfAbsent(scope, this::findLowestPeriod);
  }

  /** The last period with the lowest number. */
  private Period findLowestPeriod(Scope scope) {
    HybridTime never = new HybridTime(Long.MAX_VALUE);
    Set<HybridTime> times = new TreeSet<>(changesOf(scope).keySet());
    times.addAll(changesOf(Scope.ofType(scope.type())).keySet());
    if (isBuiltIn(scope.type())) times.add(HybridTime.ZERO);
    Period lowest = new Period(Integer.MAX_VALUE, HybridTime.ZERO, HybridTime.ZERO);
    for (HybridTime time : times) {
      int replicas = replicasAt(scope, time);
      boolean isOpen = lowest.until().equals(never);
      if (replicas < lowest.replicas() || replicas == lowest.replicas() && !isOpen)
        lowest = new Period(replicas, time, never);
      else if (replicas > lowest.replicas() && isOpen)
        lowest = new Period(lowest.replicas(), lowest.from(), time);
    }
    return lowest;
  }

  private int replicasAt(Scope scope, HybridTime time) {
    return ownAt(scope, time)
        .or(() -> ownAt(Scope.ofType(scope.type()), time))
        .orElse(BucketProperties.NEW_TYPE.replicas());
  }

  private Optional<Integer> ownAt(Scope scope, HybridTime time) {
    return Optional.ofNullable(changesOf(scope).floorEntry(time)).flatMap(Map.Entry::getValue);
  }

  private NavigableMap<HybridTime, Optional<Integer>> changesOf(Scope scope) {
    return changes.getOrDefault(scope, Collections.emptyNavigableMap());
  }
}
