package io.gramme.service.backup.files;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.PlacedEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The bucket properties in backups, and when each type or bucket first had any. Not thread-safe.
 */
final class BucketHistory {

  private final Map<Scope, Long> created = new HashMap<>();
  private BucketCatalog catalog = BucketCatalog.EMPTY;

  /**
   * Adds the changes of properties in a backup, in any order.
   *
   * @param takenMillis the start of the backup. Its scopes count as created by then, whatever the
   *     clock of their author was
   */
  void add(List<PlacedEntry> entries, long takenMillis) {
    catalog = catalog.with(entries);
    for (PlacedEntry each : entries)
      created.merge(each.scope(), Math.min(each.entry().time().millis(), takenMillis), Math::min);
  }

  /** The properties after all changes. */
  BucketCatalog catalog() {
    return catalog;
  }

  /** In milliseconds since 1970; 0 for a built-in type. */
  long createdMillis(Scope scope) {
    boolean isBuiltIn = BucketCatalog.EMPTY.types().contains(scope.type());
    long ofType = isBuiltIn ? 0 : created.getOrDefault(Scope.ofType(scope.type()), 0L);
    return scope.isType() ? ofType : Math.max(ofType, created.getOrDefault(scope, 0L));
  }
}
