package io.gramme.service.backup;

import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.Condition;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.KeyValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Writes the keys of a conditional {@link RecordBatch}, each with a consensus round. */
public record ConditionalWrites(KeyValue store) {

  /** Returns for each item the reason why it is not known to be written; empty if it is. */
  public CompletionStage<List<Optional<Refusal>>> write(RecordBatch batch, Duration timeout) {
    // An imported value keeps the expiry of its source, or has none.
    WriteOptions options = WriteOptions.defaults(timeout).lasting(Lifetime.ENDLESS);
    List<CompletableFuture<WriteOutcome>> outcomes =
        IntStream.range(0, batch.items().size())
            .mapToObj(i -> write(batch.items().get(i), batch.revisions().get(i), options))
            .toList();
    return CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new))
        .thenApply(done -> outcomes.stream().map(each -> refusalOf(each.join())).toList());
  }

  private CompletableFuture<WriteOutcome> write(
      RecordBatch.Item item, long revision, WriteOptions options) {
    Condition condition =
        revision == Condition.NO_VALUE
            ? Condition.HAS_NO_VALUE
            : Condition.revisionIn(List.of(revision));
    return (item.siblings().versions().get(0).payload() instanceof Value value
            ? store.putIf(item.key(), condition, value, options)
            : store.deleteIf(item.key(), condition, options))
        .toCompletableFuture();
  }

  private static Optional<Refusal> refusalOf(WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Written
            || outcome instanceof WriteOutcome.NothingToDelete
        ? Optional.empty()
        : Optional.of(((WriteOutcome.Refused) outcome).why());
  }
}
