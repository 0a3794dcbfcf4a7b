package io.gramme.http.query;

import io.gramme.api.buckets.WholeList;
import io.gramme.api.limits.ByteBudget;
import io.gramme.api.query.QueryPages;
import io.gramme.core.index.TermEntry;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.ListDocument;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.RefusalResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The results of a query as one JSON document. It serves one request. */
final class WholeResult {

  private final QueryPages pages;
  private final ResultForm form;
  private final ByteBudget budget;
  private final ListDocument document;
  private final WholeList list;

  /**
   * @param maxBytes the maximum size of all results; more are rejected
   * @param budget the memory budget for responses
   */
  WholeResult(QueryPages pages, ResultForm form, long maxBytes, ByteBudget budget) {
    this.pages = pages;
    this.form = form;
    this.budget = budget;
    this.document = new ListDocument(Map.of(), form.name());
    this.list = new WholeList(pages.into(this::add), maxBytes, budget);
  }

  /**
   * Reads all results, or stops when the client disconnects.
   *
   * @param disconnected completes when the client disconnects
   */
  DeferredResponse deferred(CompletionStage<?> disconnected) {
    disconnected.thenRun(list::close);
    return DeferredResponse.later(list.gather(), this::response);
  }

  private long add(List<TermEntry> results) {
    document.add(form.shown(results));
    return document.size();
  }

  private Response response(WholeList.Outcome outcome) {
    // The server makes its own reservation for the response.
    list.close();
    if (outcome instanceof WholeList.Complete) {
      Map<String, String> after =
          pages.continuation().map(it -> Map.of(ResultForm.CONTINUATION, it)).orElse(Map.of());
      return new Response(200, Response.JSON, List.of(), document.end(after));
    }
    if (outcome instanceof WholeList.Refused refused)
      return new RefusalResponse(refused.why()).response();
    if (outcome instanceof WholeList.Incomplete incomplete)
      return Response.overloaded(incomplete.sentence());
    if (outcome instanceof WholeList.Invalid invalid)
      return Response.text(400, invalid.sentence() + "\n");
    if (outcome instanceof WholeList.TooLong tooLong)
      return Response.text(413, QueryPages.tooLong(tooLong) + "\n");
    return outcome instanceof WholeList.Overloaded
        ? Response.overloaded(budget.refusal())
        : Response.clientClosed();
  }
}
