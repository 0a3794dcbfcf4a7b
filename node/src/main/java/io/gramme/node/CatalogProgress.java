package io.gramme.node;

import io.gramme.service.NodeView;
import io.gramme.storage.journal.PartialJournal;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records on disk whether the node has the users and bucket properties of a ring. Thread-safe. */
final class CatalogProgress {
  private static final Logger LOG = LoggerFactory.getLogger(CatalogProgress.class);

  private final NodeView view;
  private final PartialJournal partial;
  private final Executor blocking;
  private final CompletableFuture<Void> complete = new CompletableFuture<>();

  CatalogProgress(NodeView view, PartialJournal partial, Executor blocking) {
    this.view = view;
    this.partial = partial;
    this.blocking = blocking;
  }

  /** The journal has no ring. Earlier versions do not mark it as partial. */
  void onNoRing() {
    blocking.execute(this::store);
  }

  /** One of the catalogs is in the view. */
  void onPublished() {
    if (!complete.isDone() && isComplete()) blocking.execute(this::store);
  }

  /** Completes when the node has both catalogs. */
  CompletionStage<Void> whenComplete() {
    return complete.minimalCompletionStage();
  }

  private boolean isComplete() {
    return view.catalog().isPresent();
  }

  /** Stores the current state, so that two changes in a row cannot overtake each other. */
  private synchronized void store() {
    boolean isComplete = isComplete();
    try {
      if (isComplete) partial.clear();
      else partial.set();
    } catch (IOException e) {
      LOG.error("Cannot record whether the journal is complete: {}", e.toString());
    }
    if (isComplete) complete.complete(null);
  }
}
