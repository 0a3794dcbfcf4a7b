package io.gramme.api.buckets;

import io.gramme.core.model.Blob;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.Listing.Outcome;
import io.gramme.service.listing.Listing.Page;
import io.gramme.service.listing.Listing.Position;
import io.gramme.service.listing.Listing.Subject;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * The pages of one list, in order. It reads a page only on request, so that nothing is read ahead
 * of a slow client. Callers request one page at a time. Any thread can call {@link #end}.
 */
public final class NamePages {

  /** The maximum number of names in a part of a stream. */
  public static final int STREAMED_NAMES = 1_000;

  private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(60);

  private final Listing listing;
  private final Subject subject;
  private final Duration timeout;
  private final boolean hasDeadline;
  private final long startNanos = System.nanoTime();
  private final PageInProgress<Outcome> page =
      new PageInProgress<>(new Listing.Refused(new Refusal.TimedOut()));
  private volatile Position from = Position.START;

  private NamePages(Listing listing, Subject subject, Duration timeout, boolean hasDeadline) {
    this.listing = listing;
    this.subject = subject;
    this.timeout = timeout;
    this.hasDeadline = hasDeadline;
  }

  /** A list whose pages together take at most {@code timeout}. */
  public static NamePages within(Listing listing, Subject subject, Duration timeout) {
    return new NamePages(listing, subject, timeout, true);
  }

  /** A list that lasts as long as its client reads. Only each page has a timeout. */
  public static NamePages withoutDeadline(Listing listing, Subject subject, Duration firstTimeout) {
    return new NamePages(listing, subject, firstTimeout, false);
  }

  /**
   * Reads the next page. A page that {@link #end} stops is a timeout.
   *
   * @param max the maximum number of names, 1 to {@link Listing#MAX_NAMES}
   */
  public CompletionStage<Outcome> next(int max) {
    return page.track(listing.page(subject, from, max, pageTimeout())).thenApply(this::onPage);
  }

  /** Stops the read in progress, and all later ones. */
  public void end() {
    page.end();
  }

  /** All pages as the source of a response in one piece. */
  public WholeList.Source into(WholeList.Document<Blob> document) {
    return new WholeList.Source(
        () -> next(Listing.MAX_NAMES).thenApply(outcome -> add(outcome, document)), this::end);
  }

  private static WholeList.Step add(Outcome outcome, WholeList.Document<Blob> document) {
    if (outcome instanceof Listing.Refused refused) return new WholeList.Refused(refused.why());
    Page read = (Page) outcome;
    return read.next().isWhole()
        ? WholeList.Added.to(document, read.names(), Blob::size, read.isEnd())
        : WholeList.Incomplete.of(read.uncovered());
  }

  private Outcome onPage(Outcome outcome) {
    if (outcome instanceof Page read) from = read.next();
    return outcome;
  }

  private Duration pageTimeout() {
    if (!hasDeadline) return from.equals(Position.START) ? timeout : PAGE_TIMEOUT;
    Duration left = timeout.minusNanos(System.nanoTime() - startNanos);
    return left.isNegative() ? Duration.ZERO : left;
  }
}
