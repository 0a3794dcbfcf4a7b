package io.gramme.redis.keys;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.gramme.core.model.Blob;
import io.gramme.redis.change.Batch;
import io.gramme.redis.change.Task;
import io.gramme.redis.resp.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Runs the parts of a block for several keys in their {@link Stages}, until one fails. An instance
 * runs once.
 */
final class StagedRun {
  private final Database database;
  private final PeekingIterator<Stages.Part> rest;
  private final boolean reads;
  private final List<Reply> replies = new ArrayList<>();
  private final Map<Blob, Iterator<Reply>> byKey = new HashMap<>();
  private final CompletableFuture<Reply> end = new CompletableFuture<>();
  private Stages stages;
  private Iterator<List<Blob>> stagesLeft = Collections.emptyIterator();
  private long replyBytes;

  /**
   * @param reads whether the replies can hold values
   */
  StagedRun(Database database, Iterator<Stages.Part> parts, boolean reads) {
    this.database = database;
    this.rest = Iterators.peekingIterator(parts);
    this.reads = reads;
    this.stages = new Stages(database.order());
  }

  /** The list with the reply of each part, or one error. */
  CompletionStage<Reply> run() {
    advance();
    return end;
  }

  /** Stages that end at once do not deepen the stack. */
  private void advance() {
    while (!end.isDone()) {
      CompletableFuture<?> stage =
          CompletableFuture.completedFuture(this)
              .thenCompose(StagedRun::runStage)
              .whenComplete((done, failure) -> {
                if (failure != null) end.completeExceptionally(failure);
              });
      if (stage.isDone()) continue;
      stage.thenRun(this::advance);
      return;
    }
  }

  private CompletionStage<Void> runStage() {
    if (!stagesLeft.hasNext()) takeNextKeys();
    if (!stagesLeft.hasNext()) {
      end.complete(new Reply.Array(replies));
      return CompletableFuture.allOf();
    }
    List<Blob> keys = stagesLeft.next();
    return database
        .runEach(
            keys,
            key -> new Task(stages.shareOf(key), database.permissions()),
            reads ? OptionalLong.of(replyBytes) : OptionalLong.empty())
        .thenAccept(results -> keep(keys, results).ifPresent(end::complete));
  }

  private void takeNextKeys() {
    for (Stages.Part part : stages.parts()) replies.add(byKey.get(part.key()).next());
    byKey.clear();
    stages = new Stages(database.order());
    while (rest.hasNext() && stages.add(rest.peek())) rest.next();
    stagesLeft = stages.keys().iterator();
  }

  /** Returns the error that ends the block, if there is one. */
  private Optional<Reply> keep(List<Blob> keys, List<Database.Replies> results) {
    for (int i = 0; i < results.size(); i++) {
      List<Reply> all = results.get(i).all();
      if (Failures.isForAll(all, stages.shareOf(keys.get(i)).size()))
        return Optional.of(all.get(0));
      byKey.put(keys.get(i), all.iterator());
      replyBytes += results.get(i).bytes();
    }
    if (replyBytes >= Batch.MAX_REPLY_BYTES) return Optional.of(Batch.REPLY_TOO_LARGE);
    return results.size() < keys.size() ? Optional.of(Failures.NO_MEMORY) : Optional.empty();
  }
}
