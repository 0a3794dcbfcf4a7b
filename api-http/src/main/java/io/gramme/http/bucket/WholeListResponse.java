package io.gramme.http.bucket;

import io.gramme.api.buckets.NamePages;
import io.gramme.api.buckets.WholeList;
import io.gramme.api.limits.ByteBudget;
import io.gramme.core.model.Blob;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.ListDocument;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.RefusalResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** A list as one JSON document. It serves one request. */
final class WholeListResponse {

  private final ListedNames form;
  private final ByteBudget.Reservation memory;
  private final ListDocument document;
  private final WholeList list;

  /**
   * @param fields the fields before the list
   * @param maxNameBytes the maximum size of all names; a longer list is rejected
   * @param memory an empty part of the memory for responses
   */
  WholeListResponse(
      NamePages pages,
      ListedNames form,
      Map<String, Object> fields,
      long maxNameBytes,
      ByteBudget.Reservation memory) {
    this.form = form;
    this.memory = memory;
    this.document = new ListDocument(fields, form.name());
    this.list = new WholeList(pages.into(this::add), maxNameBytes, memory);
  }

  /**
   * Reads the whole list, or stops when the client disconnects.
   *
   * @param disconnected completes when the client disconnects
   */
  DeferredResponse deferred(CompletionStage<?> disconnected) {
    disconnected.thenRun(list::close);
    return DeferredResponse.later(list.gather(), this::response);
  }

  private long add(List<Blob> names) {
    document.add(form.shown(names));
    return document.size();
  }

  private Response response(WholeList.Outcome outcome) {
    // The server makes its own reservation for the response.
    list.close();
    if (outcome instanceof WholeList.Complete)
      return new Response(200, Response.JSON, List.of(), document.end(Map.of()));
    if (outcome instanceof WholeList.Refused refused)
      return new RefusalResponse(refused.why()).response();
    if (outcome instanceof WholeList.Incomplete incomplete)
      return Response.text(
              503, incomplete.sentence() + "; ?max= lists the " + form.name() + " of the others\n")
          .because(incomplete.reason())
          .with("Retry-After", "1");
    if (outcome instanceof WholeList.TooLong tooLong)
      return Response.text(
          413,
          tooLong.sentence() + "; use ?" + form.name() + "=stream, or ?max= and ?continuation=\n");
    return outcome instanceof WholeList.Overloaded
        ? Response.overloaded(memory.refusal())
        : Response.clientClosed();
  }
}
