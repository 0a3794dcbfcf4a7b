package io.gramme.http.exchange;

import io.gramme.api.text.WarningText;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * What the client of a successful request should know: what its change ends, that the node may have
 * missed changes, or why a query has probably found nothing.
 */
public record Warnings(List<String> sentences) {

  private static final String HEADER = "X-Gramme-Warning";

  /** By default, nginx accepts 4 KiB for all headers of a response. */
  private static final int MAX_HEADER_BYTES = 3_000;

  /** The response with a header for the warnings. An error gets none. */
  public Response addedTo(Response response) {
    if (sentences.isEmpty() || response.isProblem()) return response;
    WarningText text =
        new WarningText(
            Stream.concat(response.header(HEADER).stream(), sentences.stream().map(Warnings::ascii))
                .toList());
    return response.replacing(HEADER, text.upTo(MAX_HEADER_BYTES));
  }

  /** The same for a response that may not exist yet. */
  public DeferredResponse addedTo(DeferredResponse deferred) {
    return sentences.isEmpty()
        ? deferred
        : deferred.beforeSending(it -> CompletableFuture.completedStage(addedTo(it)));
  }

  /** Clients decode headers in different ways. A name must also not contain the separator. */
  private static String ascii(String sentence) {
    StringBuilder text = new StringBuilder();
    for (char c : sentence.toCharArray()) {
      if (c <= '~' && c != '|') text.append(c);
      else text.append("\\u%04x".formatted((int) c));
    }
    return text.toString();
  }
}
