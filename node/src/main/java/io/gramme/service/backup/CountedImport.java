package io.gramme.service.backup;

import io.gramme.platform.stats.History;
import io.gramme.service.AdminResult;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Adds imported records to the rate of writes that operators see. They are no part of the latency
 * of clients, by which admission control would slow the import for its own load.
 */
public record CountedImport(RecordImport records, History history)
    implements Function<RecordBatch, CompletionStage<AdminResult>> {

  @Override
  public CompletionStage<AdminResult> apply(RecordBatch batch) {
    // The rounds of a conditional batch count as writes already.
    int uncounted = batch.isConditional() ? 0 : batch.items().size();
    return records
        .take(batch)
        .thenApply(
            result -> {
              if (result instanceof AdminResult.Done) history.countImported(uncounted);
              return result;
            });
  }
}
