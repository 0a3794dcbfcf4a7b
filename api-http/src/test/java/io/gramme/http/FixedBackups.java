package io.gramme.http;

import io.gramme.documents.overview.CurrentImport;
import io.gramme.model.NodeId;
import io.gramme.service.AdminResult;
import io.gramme.service.backup.Backups;
import io.gramme.service.backup.RecordBatch;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/** Returns each request as its result, and rejects a backup with 13 generations. */
final class FixedBackups implements Backups {

  private final AtomicReference<String> lastImport = new AtomicReference<>("");

  private static AdminResult echo(String what) {
    return new AdminResult.Done(new TreeMap<>(Map.of("request", what)));
  }

  @Override
  public SortedMap<String, Object> current() {
    return tree();
  }

  @Override
  public SortedMap<String, Object> tree() {
    return new TreeMap<>(Map.of("state", "none"));
  }

  @Override
  public Optional<SortedMap<String, Object>> coverage(Set<NodeId> members, Set<NodeId> unrepaired) {
    return Optional.of(new TreeMap<>(Map.of("request", new TreeSet<>(members) + " " + unrepaired)));
  }

  @Override
  public AdminResult begin(int keep) {
    if (keep == 13) return AdminResult.refused("a backup of this node is under way");
    return echo("keep " + (keep == KEEP_ALL ? "all" : keep));
  }

  @Override
  public CompletionStage<AdminResult> take(RecordBatch batch) {
    return CompletableFuture.completedStage(
        echo(batch.items().size() + " records, " + lastImport.get()));
  }

  @Override
  public void reportImport(int done, int total) {
    lastImport.set(done + " of " + total);
  }

  @Override
  public CurrentImport currentImport() {
    return CurrentImport.NONE;
  }
}
