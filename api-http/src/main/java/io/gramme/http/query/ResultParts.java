package io.gramme.http.query;

import io.gramme.api.keys.RefusalText;
import io.gramme.api.query.QueryPages;
import io.gramme.core.causality.Tag;
import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Body;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.DeferredResponse.Chunk;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Response;
import io.gramme.service.query.Queries;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.Queries.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The results of a query as a stream of MIME parts: one for each page with results, then the
 * continuation or an error, if there is one. It reads a page when the client has received the one
 * before.
 */
final class ResultParts implements DeferredResponse.ChunkSource {

  private final QueryPages pages;
  private final ResultForm form;
  private final String boundary = Tag.random().text();
  private Optional<Page> first = Optional.empty();

  ResultParts(QueryPages pages, ResultForm form) {
    this.pages = pages;
    this.form = form;
  }

  /** The response with this stream as its body. */
  DeferredResponse response() {
    return new DeferredResponse.Chunked("multipart/mixed;boundary=" + boundary, this);
  }

  /** The response, if the first page is read already. */
  DeferredResponse beginningWith(Page page) {
    first = Optional.of(page);
    return response();
  }

  @Override
  public CompletionStage<Chunk> next() {
    if (first.isEmpty()) return pages.next().thenApply(this::chunk);
    Page page = first.get();
    first = Optional.empty();
    return CompletableFuture.completedStage(chunk(page));
  }

  @Override
  public Chunk overloaded() {
    return error("overloaded; use max_results, or try again");
  }

  @Override
  public void end() {
    pages.end();
  }

  private Chunk chunk(Outcome outcome) {
    if (outcome instanceof Queries.Refused refused)
      return error(new RefusalText(refused.why()).inStream());
    if (outcome instanceof Queries.Insufficient insufficient) return error(insufficient.text());
    if (outcome instanceof Queries.Unanswerable it) return error(it.text());
    Page page = (Page) outcome;
    List<Object> documents = new ArrayList<>();
    if (!page.entries().isEmpty()) documents.add(Map.of(form.name(), form.shown(page.entries())));
    pages.continuation().ifPresent(text -> documents.add(Map.of(ResultForm.CONTINUATION, text)));
    return chunk(documents, page.isEnd());
  }

  private Chunk error(String text) {
    return chunk(List.of(Map.of("error", text)), true);
  }

  private Chunk chunk(List<Object> documents, boolean isLast) {
    String delimiter = "\r\n--" + boundary;
    List<Blob> pieces = new ArrayList<>();
    for (Object document : documents) {
      pieces.add(Blob.utf8(delimiter + "\r\nContent-Type: " + Response.JSON + "\r\n\r\n"));
      pieces.add(new Json(document).bytes());
    }
    if (isLast) pieces.add(Blob.utf8(delimiter + "--\r\n"));
    return new Chunk(Blob.wrap(Body.of(pieces).bytes()), isLast);
  }
}
