package io.gramme.http.bucket;

import io.gramme.api.buckets.NamePages;
import io.gramme.api.keys.RefusalText;
import io.gramme.core.model.Blob;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Json;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.Listing.Outcome;
import io.gramme.service.listing.Listing.Page;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The documents of a streamed list: one per page, and an empty one at the end. An error after the
 * status line is a document with {@code error}. It is the last document, unless only some
 * partitions are missing. The stream reads a page when the client has received the previous one.
 */
final class NamePageStream implements DeferredResponse.ChunkSource {

  private final NamePages pages;
  private final ListedNames form;
  private final Deque<DeferredResponse.Chunk> ready = new ArrayDeque<>();

  NamePageStream(NamePages pages, ListedNames form) {
    this.pages = pages;
    this.form = form;
  }

  /** Adds the first documents of the stream. */
  void begin(Map<String, Object> fields, Outcome first) {
    if (!fields.isEmpty()) ready.add(new DeferredResponse.Chunk(new Json(fields).bytes(), false));
    add(first);
  }

  @Override
  public CompletionStage<DeferredResponse.Chunk> next() {
    if (!ready.isEmpty()) return CompletableFuture.completedStage(ready.remove());
    return pages
        .next(NamePages.STREAMED_NAMES)
        .thenCompose(outcome -> {
          add(outcome);
          return next();
        });
  }

  @Override
  public DeferredResponse.Chunk overloaded() {
    return new DeferredResponse.Chunk(error("overloaded; use ?max=, or try again"), true);
  }

  @Override
  public void end() {
    pages.end();
  }

  private void add(Outcome outcome) {
    if (outcome instanceof Listing.Refused refused) {
      ready.add(new DeferredResponse.Chunk(error(new RefusalText(refused.why()).inStream()), true));
      return;
    }
    Page page = (Page) outcome;
    if (!page.names().isEmpty())
      ready.add(new DeferredResponse.Chunk(form.document(page.names()), false));
    if (!page.isEnd()) return;
    if (!page.next().isWhole())
      ready.add(
          new DeferredResponse.Chunk(
              error("incomplete: some partitions could not be read"), false));
    ready.add(new DeferredResponse.Chunk(form.document(List.of()), true));
  }

  private static Blob error(String message) {
    return new Json(Map.of("error", message)).bytes();
  }
}
