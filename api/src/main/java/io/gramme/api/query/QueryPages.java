package io.gramme.api.query;

import io.gramme.api.buckets.PageInProgress;
import io.gramme.api.buckets.WholeList;
import io.gramme.core.index.TermEntry;
import io.gramme.core.quorum.Quorum;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.query.Queries;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.Queries.Page;
import io.gramme.service.query.Queries.PageRequest;
import io.gramme.service.query.Queries.Turn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The results of one request, page by page, up to its {@code max_results}. It reads a page only on
 * request, so that nothing is read ahead of a slow client. Callers request one page at a time. Any
 * thread can call {@link #end}.
 */
public final class QueryPages {

  private static final Outcome TIMED_OUT = new Queries.Refused(new Refusal.TimedOut());

  private final Queries queries;
  private final ClientQuery query;
  private final Quorum readQuorum;
  private final Duration timeout;
  private final long startNanos = System.nanoTime();
  private final PageInProgress<Outcome> page = new PageInProgress<>(TIMED_OUT);
  private volatile TermEntry after;
  private volatile long count;
  private volatile boolean isEmpty;

  /**
   * @param timeout the time for each page of a stream, or for all pages of a result in one piece
   */
  public QueryPages(Queries queries, ClientQuery query, Quorum readQuorum, Duration timeout) {
    this.queries = queries;
    this.query = query;
    this.readQuorum = readQuorum;
    this.timeout = timeout;
    this.after = query.after();
  }

  /** Reads the next page of a stream. The page that reaches {@code max_results} is the end. */
  public CompletionStage<Outcome> next() {
    return read(timeout);
  }

  /** Reads the first entries once more, in the time that is left. They do not count as results. */
  public CompletionStage<Outcome> firstAgain(int max) {
    Duration left = timeLeft();
    if (left.toMillis() <= 0) return CompletableFuture.completedStage(TIMED_OUT);
    return page.track(
        queries.page(
            new PageRequest(query.query(), query.after(), max, readQuorum, left, Turn.FIRST)));
  }

  /** Stops the read in progress, and all later ones. They result in a timeout. */
  public void end() {
    page.end();
  }

  /** All pages as the source of a response in one piece. */
  public WholeList.Source into(WholeList.Document<TermEntry> document) {
    return new WholeList.Source(
        () -> readBeforeDeadline().thenApply(outcome -> add(outcome, document)), this::end);
  }

  /**
   * The continuation after the last page. As in Riak, a request has one exactly if it has reached
   * {@code max_results}, also if nothing follows.
   */
  public Optional<String> continuation() {
    return isFull() ? Optional.of(query.continuationAfter(after)) : Optional.empty();
  }

  public Quorum readQuorum() {
    return readQuorum;
  }

  /** Whether a page has shown that the query has no result at all. */
  public boolean isEmpty() {
    return isEmpty;
  }

  /** The number of results so far. */
  public long count() {
    return count;
  }

  /** The rest of the time for a response in one piece; negative after it. */
  public Duration timeLeft() {
    return timeout.minusNanos(System.nanoTime() - startNanos);
  }

  /** The sentence for results that do not fit into one response. */
  public static String tooLong(WholeList.TooLong outcome) {
    return "the results in one response have at most "
        + outcome.maxNameBytes()
        + " bytes (gramme.http.max-listing-bytes); use a stream, or pages with max_results";
  }

  private CompletionStage<Outcome> readBeforeDeadline() {
    if (count == 0) return read(timeout);
    Duration left = timeLeft();
    return left.toMillis() > 0 ? read(left) : CompletableFuture.completedStage(TIMED_OUT);
  }

  private CompletionStage<Outcome> read(Duration within) {
    int max = (int) Math.min(query.maxResults() - count, Queries.MAX_ENTRIES);
    Turn turn = count == 0 ? Turn.FIRST : Turn.LATER;
    PageRequest request = new PageRequest(query.query(), after, max, readQuorum, within, turn);
    return page.track(queries.page(request)).thenApply(this::onPage);
  }

  private Outcome onPage(Outcome outcome) {
    isEmpty = after.isStart() && outcome instanceof Page first && first.entries().isEmpty();
    if (!(outcome instanceof Page read) || read.entries().isEmpty()) return outcome;
    List<TermEntry> entries = read.entries();
    after = entries.get(entries.size() - 1);
    count = count + entries.size();
    return isFull() ? new Page(entries, true) : read;
  }

  private boolean isFull() {
    return count >= query.maxResults();
  }

  private WholeList.Step add(Outcome outcome, WholeList.Document<TermEntry> document) {
    if (outcome instanceof Queries.Refused refused) return new WholeList.Refused(refused.why());
    if (outcome instanceof Queries.Insufficient insufficient)
      return new WholeList.Incomplete(insufficient.reason(), insufficient.text());
    if (outcome instanceof Queries.Unanswerable it) return new WholeList.Invalid(it.text());
    Page read = (Page) outcome;
    return WholeList.Added.to(document, read.entries(), query::sizeOf, read.isEnd());
  }
}
