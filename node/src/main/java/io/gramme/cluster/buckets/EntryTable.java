package io.gramme.cluster.buckets;

import com.google.common.hash.Hashing;
import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.catalog.Horizon;
import io.gramme.cluster.catalog.Totals;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.PersistentMap;
import java.util.Base64;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The stored entries of a {@link BucketCatalog}. Its horizon acts as a reset of each bucket that it
 * does not keep.
 *
 * @param entries those of types and buckets
 * @param ofHorizon the entry from which the horizon was read
 */
record EntryTable(
    PersistentMap<Scope, Entry> entries,
    Optional<Entry> ofHorizon,
    Horizon horizon,
    Totals totals) {

  static final EntryTable EMPTY =
      new EntryTable(PersistentMap.empty(), Optional.empty(), Horizon.NONE, Totals.NONE);

  /** The scope of the horizon in journals and messages. No type has its name. */
  static final Scope OF_HORIZON = Scope.ofType("");

  private static final String KEPT = "kept";

  /** The entry of a horizon, unless it would free too little. */
  Optional<Entry> horizonAt(
      HybridTime time, String author, long minBytes, Predicate<Scope> isNeeded) {
    if (totals.removedBytes() < minBytes || time.compareTo(horizon.time()) <= 0)
      return Optional.empty();
    Set<Long> kept = new HashSet<>();
    long freed = 0;
    for (Map.Entry<Scope, Entry> each : entries.entrySet()) {
      Scope scope = each.getKey();
      if (isInUse(scope, each.getValue()) || isNeeded.test(scope)) kept.add(hashOf(scope));
      else if (each.getValue().time().compareTo(time) < 0)
        freed += BucketCatalog.bytesOf(scope, each.getValue());
    }
    if (freed < minBytes) return Optional.empty();
    String text = Base64.getEncoder().encodeToString(new Horizon(time, kept).keptBytes());
    return Optional.of(new Entry(time, author, Map.of(KEPT, text)));
  }

  /** A table without entries, and with the horizon of this entry. */
  static EntryTable beyond(Entry ofHorizon) {
    byte[] kept = Base64.getDecoder().decode((String) ofHorizon.values().get(KEPT));
    return new EntryTable(
        PersistentMap.empty(),
        Optional.of(ofHorizon),
        Horizon.of(ofHorizon.time(), kept),
        new Totals(0, 0, 0, hashOf(OF_HORIZON, ofHorizon)));
  }

  /** The entry to store for that of another node; empty if that changes nothing. */
  Optional<Entry> wanted(Scope scope, Entry other) {
    if (scope.equals(OF_HORIZON))
      return Optional.of(other).filter(it -> ofHorizon.map(it::isLaterThan).orElse(true));
    Entry own = entries.get(scope);
    return rest(scope, other)
        .map(rest -> own == null ? rest : PropertyTimes.merge(own, rest))
        .filter(merged -> merged != own);
  }

  /** What the horizon leaves of an entry. */
  private Optional<Entry> rest(Scope scope, Entry entry) {
    if (ofHorizon.isEmpty() || scope.isType()) return Optional.of(entry);
    long hash = hashOf(scope);
    if (horizon.removes(hash, entry.time())) return Optional.empty();
    boolean hasRemovedValue =
        entry.times().stream()
            .flatMap(times -> times.byName().values().stream())
            .anyMatch(time -> horizon.removes(hash, time));
    if (!hasRemovedValue) return Optional.of(entry);
    HybridTime time = horizon.time();
    Entry reset = PropertyTimes.replacingAll(Set.of(), time).entry(time, "", Map.of());
    return Optional.of(PropertyTimes.merge(entry, reset));
  }

  /** This table with a result of {@link #wanted} for a type or bucket. */
  EntryTable with(Scope scope, Entry entry) {
    Totals next = totals.minus(totalsAt(scope)).plus(totalsOf(scope, entry));
    return new EntryTable(entries.with(scope, entry), ofHorizon, horizon, next);
  }

  Totals totalsAt(Scope scope) {
    Entry entry = entries.get(scope);
    return entry == null ? Totals.NONE : totalsOf(scope, entry);
  }

  static Totals totalsOf(Scope scope, Entry entry) {
    return Totals.of(
        isInUse(scope, entry), BucketCatalog.bytesOf(scope, entry), hashOf(scope, entry));
  }

  /** The entry of a bucket whose values are all removed only keeps older ones from returning. */
  private static boolean isInUse(Scope scope, Entry entry) {
    return scope.isType() || !entry.values().entrySet().stream().allMatch(EntryTable::isRemoval);
  }

  private static boolean isRemoval(Map.Entry<String, Object> value) {
    return StoredIndexes.isSingle(value.getKey())
        ? Boolean.TRUE.equals(value.getValue())
        : value.getKey().equals(ChangeFeeds.TAG)
            || IneffectiveProperty.EMPTY.equals(value.getValue());
  }

  private static long hashOf(Scope scope) {
    return hashOf(written(scope));
  }

  private static long hashOf(Scope scope, Entry entry) {
    return hashOf(written(scope).writeLong(entry.time().packed()).writeText(entry.author()));
  }

  private static ByteWriter written(Scope scope) {
    return ByteWriter.growing(64).writeText(scope.type()).writeBlob(scope.bucket());
  }

  private static long hashOf(ByteWriter bytes) {
    return Hashing.farmHashFingerprint64().hashBytes(bytes.toByteArray()).asLong();
  }
}
