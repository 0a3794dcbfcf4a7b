package io.gramme.http;

import io.gramme.documents.BackupState;
import io.gramme.documents.CoverageReport;
import io.gramme.documents.overview.CurrentImport;
import io.gramme.service.AdminResult;
import io.gramme.service.backup.Backups;
import io.gramme.service.backup.BatchTerms;
import io.gramme.service.backup.RecordBatch;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/** Returns each request as its result, and rejects a backup with 13 generations. */
final class FixedBackups implements Backups {

  private final AtomicReference<String> lastImport = new AtomicReference<>("");

  private static AdminResult echo(String what) {
    return new AdminResult.Done(new Echo(what));
  }

  @Override
  public BackupState current() {
    return BackupState.NONE;
  }

  @Override
  public BackupState withFolder() {
    return current();
  }

  @Override
  public Optional<CoverageReport> coverage(Members members) {
    String request =
        new TreeSet<>(members.all()) + " " + members.unrepaired() + " " + members.unfilled();
    return Optional.of(new CoverageReport(false, 0, List.of(), List.of(), List.of(request)));
  }

  @Override
  public AdminResult begin(int keep, Optional<Instant> run) {
    if (keep == 13) return AdminResult.refused("a backup of this node is under way");
    return echo(
        "keep " + (keep == KEEP_ALL ? "all" : keep) + run.map(start -> " in " + start).orElse(""));
  }

  @Override
  public CompletionStage<AdminResult> prune(String latest, int keep) {
    return CompletableFuture.completedStage(echo("keep " + keep + " with " + latest));
  }

  @Override
  public CompletionStage<AdminResult> take(RecordBatch batch, BatchTerms terms) {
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
