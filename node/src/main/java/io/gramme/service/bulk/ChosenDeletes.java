package io.gramme.service.bulk;

import com.google.common.collect.Lists;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.ReadOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Confirms the deletes of consistent keys. A list also hides a key whose delete only a minority has
 * accepted. A read of the key has a majority choose what it returns.
 *
 * @param read reads a key with a consensus round
 */
record ChosenDeletes(Function<Key, CompletionStage<ReadOutcome>> read) {

  private static final int KEYS_AT_A_TIME = 16;

  /** Whether none of the keys has a value. It ends early at one that has, or at a failure. */
  CompletionStage<Boolean> confirm(List<Key> keys) {
    CompletionStage<Boolean> all = CompletableFuture.completedStage(true);
    for (List<Key> some : Lists.partition(keys, KEYS_AT_A_TIME))
      all = all.thenCompose(it -> it ? areAbsent(some) : CompletableFuture.completedStage(false));
    return all;
  }

  private CompletionStage<Boolean> areAbsent(List<Key> keys) {
    CompletionStage<Boolean> all = CompletableFuture.completedStage(true);
    for (Key key : keys)
      all = all.thenCombine(read.apply(key), (earlier, outcome) -> earlier && isAbsent(outcome));
    return all;
  }

  private static boolean isAbsent(ReadOutcome outcome) {
    return outcome instanceof ReadOutcome.NotFound
        || outcome instanceof ReadOutcome.Found found && found.siblings().isDeleted();
  }
}
