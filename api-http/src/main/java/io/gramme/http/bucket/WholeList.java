package io.gramme.http.bucket;

import io.gramme.api.limits.ByteBudget;
import io.gramme.http.exchange.ListDocument;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Status;
import io.gramme.http.object.RefusalResponse;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.Listing.Outcome;
import io.gramme.service.listing.Listing.Page;
import io.gramme.service.listing.Listing.Position;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A list that is sent in one piece. It reads the list page by page and stores it as JSON text. It
 * serves one request.
 */
final class WholeList {

  /**
   * A complete response, with the memory that it occupies.
   *
   * @param reservation the memory until the server makes its own reservation for the response
   */
  record Gathered(Response response, ByteBudget.Reservation reservation) {

    Response releaseAndReturn() {
      reservation.release();
      return response;
    }
  }

  private final Listing listing;
  private final ListedNames form;
  private final long maxNameBytes;
  private final ByteBudget budget;
  private final ByteBudget.Reservation reservation;
  private final ListDocument document;
  private final long deadlineNanos;
  private final CompletableFuture<Gathered> end = new CompletableFuture<>();
  private volatile CompletableFuture<Outcome> page = new CompletableFuture<>();
  private long nameBytes;

  /**
   * @param fields the fields before the list
   * @param maxNameBytes the maximum size of all names; a longer list is rejected
   * @param budget the memory budget for responses
   */
  WholeList(
      Listing listing,
      ListedNames form,
      Map<String, Object> fields,
      long maxNameBytes,
      ByteBudget budget,
      Duration timeout) {
    this.listing = listing;
    this.form = form;
    this.maxNameBytes = maxNameBytes;
    this.budget = budget;
    this.reservation = budget.take(0).orElseThrow();
    this.document = new ListDocument(fields, form.name());
    this.deadlineNanos = System.nanoTime() + timeout.toNanos();
  }

  /**
   * Reads the whole list, or stops when the client disconnects.
   *
   * @param disconnected completes when the client disconnects
   */
  CompletionStage<Gathered> gather(CompletionStage<?> disconnected) {
    disconnected.thenRun(
        () -> end(Response.text(503, "the client has closed its side of the connection\n")));
    end.whenComplete((gathered, failure) -> page.cancel(false));
    next(Position.START);
    return end;
  }

  private void next(Position from) {
    Duration left = Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime()));
    page = listing.page(form.subject(), from, Listing.MAX_NAMES, left).toCompletableFuture();
    if (end.isDone()) page.cancel(false);
    page.whenComplete(this::onPage);
  }

  private void onPage(Outcome outcome, Throwable failure) {
    try {
      if (end.isDone()) return;
      if (failure != null) fail(failure);
      else add(outcome);
    } catch (RuntimeException unexpected) {
      fail(unexpected);
    }
  }

  private void add(Outcome outcome) {
    if (outcome instanceof Listing.Refused refused) {
      end(new RefusalResponse(refused.why()).response());
      return;
    }
    Page page = (Page) outcome;
    nameBytes += ListedNames.bytes(page.names());
    if (!page.next().isWhole()) end(incomplete(page.uncovered()));
    else if (nameBytes > maxNameBytes) end(tooLong());
    else if (!add(page)) end(Response.overloaded(budget.refusal()));
    else if (page.isEnd()) end(new Response(200, Response.JSON, List.of(), document.end()));
    else next(page.next());
  }

  private boolean add(Page page) {
    document.add(form.shown(page.names()));
    return reservation.resize(document.size());
  }

  private void end(Response response) {
    if (response.status() != Status.OK) reservation.release();
    end.complete(new Gathered(response, reservation));
  }

  private void fail(Throwable failure) {
    reservation.release();
    end.completeExceptionally(failure);
  }

  /**
   * 503 if a partition cannot be read. The client requests the whole list, so a part of it would be
   * wrong.
   */
  private Response incomplete(List<Integer> uncovered) {
    return Response.text(
            503,
            "no verified replica responded for the partitions "
                + uncovered
                + "; ?max= lists the "
                + form.name()
                + " of the others\n")
        .with("Retry-After", "1");
  }

  private Response tooLong() {
    return Response.text(
        413,
        "a complete list has at most "
            + maxNameBytes
            + " bytes of names; use ?"
            + form.name()
            + "=stream, or ?max= and ?continuation=\n");
  }
}
