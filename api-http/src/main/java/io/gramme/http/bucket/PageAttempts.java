package io.gramme.http.bucket;

import io.gramme.api.waiting.Attempts;
import io.gramme.http.exchange.Response;
import io.gramme.http.metrics.MeasuredRequest;
import io.gramme.service.feed.Feeds;
import io.gramme.service.feed.Feeds.Page;
import io.gramme.service.feed.Feeds.PageRequest;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Requests pages until one has changes. Each continues from the cursor of the empty one. */
final class PageAttempts implements Attempts<Supplier<Response>> {

  private final Feeds feeds;
  private final FeedResponse responses;
  private final Supplier<MeasuredRequest> measurements;
  private final AtomicInteger attempts = new AtomicInteger();
  private volatile PageRequest next;

  PageAttempts(
      Feeds feeds,
      PageRequest first,
      FeedResponse responses,
      Supplier<MeasuredRequest> measurements) {
    this.feeds = feeds;
    this.next = first;
    this.responses = responses;
    this.measurements = measurements;
  }

  /** No sign ends the first pause, or a busy feed would cost a page for each change. */
  @Override
  public Runnable listen(Runnable listener) {
    return feeds.whenChanged(
        next.bucket(),
        () -> {
          if (attempts.get() > 1) listener.run();
        });
  }

  @Override
  public CompletionStage<Result<Supplier<Response>>> attempt() {
    attempts.incrementAndGet();
    MeasuredRequest measured = measurements.get();
    return feeds
        .page(next)
        .thenApply(outcome -> {
          Supplier<Response> response = () -> measured.endingWith(responses.of(outcome));
          if (!(outcome instanceof Page page)) return new Result<>(response, true);
          next = next.after(page);
          return new Result<>(response, !page.changes().isEmpty());
        });
  }
}
