package io.gramme.http.object;

import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.Trace.Event;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The trace of a request in the form that a client receives: as a header of the response, or as a
 * document instead of it.
 *
 * @param trace the events of the request
 */
record Explanation(Trace trace) {

  /** The request header that asks for an explanation, and the response header that contains it. */
  static final String HEADER = "X-Gramme-Explain";

  /** The maximum size of the response header. */
  static final int MAX_HEADER_BYTES = 6 << 10;

  private static final String PARAMETER = "explain";
  private static final String TRUE = "true";

  /**
   * The time to wait for the end of a read. Read repair normally ends within a second after the
   * response.
   */
  private static final long MAX_REPAIR_SECONDS = 5;

  /** The approximate size of the header without its events. */
  private static final int FRAME_BYTES = 40;

  private static final double NANOS_PER_MICRO = 1_000;
  private static final double MICROS_PER_MILLI = 1_000;

  /** A new trace if the request asks for one. Otherwise {@link Trace#NONE}. */
  static Trace traceOf(Request request) {
    return isDocumentRequested(request) || request.header(HEADER).filter(TRUE::equals).isPresent()
        ? Trace.begin()
        : Trace.NONE;
  }

  /** Whether the client requests the explanation instead of the value. */
  static boolean isDocumentRequested(Request request) {
    return request.isRead() && request.query().has(PARAMETER, TRUE);
  }

  /** The response with the explanation as a header, if the client asked for one. */
  Response addTo(Response response) {
    return trace.isOn() ? response.with(HEADER, header()) : response;
  }

  /** The explanation as a document, once the read and its repairs have ended. */
  CompletionStage<Response> insteadOf(Response response) {
    return trace
        .whenEnded()
        .toCompletableFuture()
        .copy()
        .completeOnTimeout(trace, MAX_REPAIR_SECONDS, TimeUnit.SECONDS)
        .thenApply(done -> {
          Map<String, Object> document = document(done.events(), done.omitted());
          document.put("status", response.status());
          return Response.json(200, document);
        });
  }

  /** The first events that fit into the header, and the number of those that do not. */
  private String header() {
    List<Event> events = trace.events();
    int shown = 0;
    int bytes = FRAME_BYTES;
    for (Event event : events) {
      bytes += new Json(shown(event)).bytes().size() + 1;
      if (bytes > MAX_HEADER_BYTES) break;
      shown++;
    }
    int omitted = trace.omitted() + events.size() - shown;
    Blob text = new Json(document(events.subList(0, shown), omitted)).bytes();
    return new String(text.bytes(), StandardCharsets.US_ASCII);
  }

  private static Map<String, Object> document(List<Event> events, int omitted) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("events", events.stream().map(Explanation::shown).toList());
    if (omitted > 0) document.put("cut", omitted);
    return document;
  }

  private static Map<String, Object> shown(Event event) {
    Map<String, Object> shown = new LinkedHashMap<>();
    shown.put("ms", Math.round(event.nanos() / NANOS_PER_MICRO) / MICROS_PER_MILLI);
    shown.put("type", event.type());
    shown.put("node", event.node().value());
    if (!event.detail().isEmpty()) shown.put("detail", event.detail());
    return shown;
  }
}
