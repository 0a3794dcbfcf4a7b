package io.gramme.http.query;

import io.gramme.api.buckets.WholeList;
import io.gramme.api.limits.ByteBudget;
import io.gramme.api.query.QueryPages;
import io.gramme.http.exchange.Body;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.ListDocument;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.RefusalResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The results of a query as one JSON document. It serves one request. */
final class WholeResult {

  private final QueryPages pages;
  private final ByteBudget.Reservation memory;
  private final WholeList list;

  /** Ends the document with the fields that follow the results. */
  private final Function<Map<String, String>, Body> ending;

  private WholeResult(
      QueryPages pages,
      ByteBudget.Reservation memory,
      WholeList list,
      Function<Map<String, String>, Body> ending) {
    this.pages = pages;
    this.memory = memory;
    this.list = list;
    this.ending = ending;
  }

  /**
   * The list of the results.
   *
   * @param maxBytes the maximum size of all results; more are rejected
   * @param memory an empty part of the memory for responses
   */
  static WholeResult listing(
      QueryPages pages, ResultForm form, long maxBytes, ByteBudget.Reservation memory) {
    ListDocument document = new ListDocument(Map.of(), form.name());
    WholeList.Source source =
        pages.into(results -> {
          document.add(form.shown(results));
          return document.size();
        });
    return new WholeResult(pages, memory, new WholeList(source, maxBytes, memory), document::end);
  }

  /** The number of the results. */
  static WholeResult counting(QueryPages pages, ByteBudget.Reservation memory) {
    return new WholeResult(
        pages,
        memory,
        new WholeList(pages.into(results -> 0), Long.MAX_VALUE, memory),
        after -> {
          Map<String, Object> document = new LinkedHashMap<>(Map.of("count", pages.count()));
          document.putAll(after);
          return new Json(document).body();
        });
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

  private Response response(WholeList.Outcome outcome) {
    // The server makes its own reservation for the response.
    list.close();
    if (outcome instanceof WholeList.Complete) {
      Map<String, String> after =
          pages.continuation().map(it -> Map.of(ResultForm.CONTINUATION, it)).orElse(Map.of());
      return new Response(200, Response.JSON, List.of(), ending.apply(after));
    }
    if (outcome instanceof WholeList.Refused refused)
      return new RefusalResponse(refused.why()).response();
    if (outcome instanceof WholeList.Incomplete incomplete)
      return Response.unavailable(incomplete.reason(), incomplete.sentence());
    if (outcome instanceof WholeList.Invalid invalid)
      return Response.text(400, invalid.sentence() + "\n");
    if (outcome instanceof WholeList.TooLong tooLong)
      return Response.text(413, QueryPages.tooLong(tooLong) + "\n");
    return outcome instanceof WholeList.Overloaded
        ? Response.overloaded(memory.refusal())
        : Response.clientClosed();
  }
}
