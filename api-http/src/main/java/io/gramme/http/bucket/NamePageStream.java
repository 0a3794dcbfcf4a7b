package io.gramme.http.bucket;

import io.gramme.coordination.Refusal;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Json;
import io.gramme.http.object.RefusalResponse;
import io.gramme.model.Blob;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.Listing.Outcome;
import io.gramme.service.listing.Listing.Page;
import io.gramme.service.listing.Listing.Position;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * The documents of a streamed list: one per page, and an empty one at the end. An error after the
 * status line is a document with {@code error}. It is the last document, unless only some
 * partitions are missing. The stream reads a page when the client has received the previous one.
 */
final class NamePageStream implements DeferredResponse.ChunkSource {

  /** The maximum number of names in a document. */
  static final int PAGE = 1_000;

  private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(60);

  private final Listing listing;
  private final ListedNames form;
  private final Duration timeout;
  private final long startNanos = System.nanoTime();
  private final Deque<DeferredResponse.Chunk> ready = new ArrayDeque<>();
  private Position from = Position.START;
  private volatile CompletableFuture<Outcome> page = new CompletableFuture<>();
  private volatile boolean isEnded;

  /**
   * @param timeout the maximum duration of the stream; zero for no limit
   */
  NamePageStream(Listing listing, ListedNames form, Duration timeout) {
    this.listing = listing;
    this.form = form;
    this.timeout = timeout;
  }

  /** Adds the first documents of the stream. */
  void begin(Map<String, Object> fields, Outcome first) {
    if (!fields.isEmpty()) ready.add(new DeferredResponse.Chunk(new Json(fields).bytes(), false));
    add(first);
  }

  @Override
  public CompletionStage<DeferredResponse.Chunk> next() {
    if (!ready.isEmpty()) return CompletableFuture.completedStage(ready.remove());
    page = listing.page(form.subject(), from, PAGE, timeout()).toCompletableFuture();
    if (isEnded) page.cancel(false);
    return page.exceptionally(this::failed)
        .thenCompose(
            outcome -> {
              add(outcome);
              return next();
            });
  }

  private Outcome failed(Throwable failure) {
    if (isEnded) return new Listing.Refused(new Refusal.TimedOut());
    throw new CompletionException(failure);
  }

  @Override
  public DeferredResponse.Chunk last(String reason) {
    return new DeferredResponse.Chunk(error(reason), true);
  }

  @Override
  public void end() {
    isEnded = true;
    page.cancel(false);
  }

  private Duration timeout() {
    if (timeout.isZero()) return PAGE_TIMEOUT;
    Duration left = timeout.minusNanos(System.nanoTime() - startNanos);
    return left.isNegative() ? Duration.ZERO : left;
  }

  private void add(Outcome outcome) {
    if (outcome instanceof Listing.Refused refused) {
      ready.add(new DeferredResponse.Chunk(error(message(refused.why())), true));
      return;
    }
    Page page = (Page) outcome;
    from = page.next();
    if (!page.names().isEmpty())
      ready.add(new DeferredResponse.Chunk(form.document(page.names()), false));
    if (!page.isEnd()) return;
    if (!from.isWhole())
      ready.add(
          new DeferredResponse.Chunk(
              error("incomplete: some partitions could not be read"), false));
    ready.add(new DeferredResponse.Chunk(form.document(List.of()), true));
  }

  /** The error text. Riak's clients expect {@code timeout}. */
  private static String message(Refusal reason) {
    return reason instanceof Refusal.TimedOut
        ? "timeout"
        : new RefusalResponse(reason).response().body().text().strip();
  }

  private static Blob error(String message) {
    return new Json(Map.of("error", message)).bytes();
  }
}
