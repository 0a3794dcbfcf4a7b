package io.gramme.http.connection;

import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Client;
import io.gramme.http.exchange.Request;
import io.gramme.http.parser.RequestReader.Event;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.http.javadsl.model.ResponseEntity;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.BackpressureTimeoutException;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The requests that the stage has sent to the HTTP library and the library has not returned yet.
 * Only the stages of one stream use it, on one thread.
 */
final class PendingRequests {

  private static final HttpHeader CLOSE =
      org.apache.pekko.http.javadsl.model.headers.Connection.create("close");

  /** Responds to a request. The argument is the body that the library returned. */
  private record Pending(
      boolean isHead, Function<RequestEntity, CompletionStage<HttpResponse>> response) {}

  private final Client client;
  private final Responder responder;
  private final Queue<Pending> requests = new ArrayDeque<>(2);
  private Optional<CompletableFuture<HttpResponse>> current = Optional.empty();
  private boolean isHead;
  private boolean isLastResponseWhole;
  private boolean isEnding;

  PendingRequests(Client client, Responder responder) {
    this.client = client;
    this.responder = responder;
  }

  /** Adds the request that the library receives next. */
  void add(Event.Whole request) {
    Request whole = request.head().request().with(request.body(), client);
    add(new Pending(whole.method().equals("HEAD"), body -> responder.respond(whole)));
  }

  /** Adds a request whose body the library returns. */
  void add(Event.Begun request) {
    Request head = request.head().request().with(Blob.EMPTY, client);
    add(new Pending(false, body -> responder.respond(head, body)));
  }

  /** Adds a request that has its response already. */
  void add(HttpResponse response) {
    add(new Pending(false, body -> CompletableFuture.completedFuture(response)));
  }

  private void add(Pending request) {
    isLastResponseWhole = false;
    requests.add(request);
  }

  /** Reports that no request follows, so that the last response announces the end. */
  void noMore() {
    isEnding = true;
  }

  /** Whether the library has received all bytes of the last response. */
  boolean isLastResponseWhole() {
    return isLastResponseWhole;
  }

  /**
   * Responds to the oldest of these requests.
   *
   * @param plain the request in the form that the library returned
   */
  CompletionStage<HttpResponse> respond(HttpRequest plain) {
    Pending request = requests.remove();
    isHead = request.isHead();
    CompletableFuture<HttpResponse> response = new CompletableFuture<>();
    request
        .response()
        .apply(plain.entity())
        .whenComplete((done, failure) -> {
          if (failure == null) response.complete(done);
          else response.completeExceptionally(failure);
        });
    current = Optional.of(response);
    return response;
  }

  /** Gives the library this response, if it still waits for one. */
  void giveUp(HttpResponse response) {
    current.ifPresent(waiting -> waiting.complete(response));
  }

  /** The response as the library receives it. */
  HttpResponse prepared(HttpResponse response) {
    current = Optional.empty();
    boolean isLast = isEnding && requests.isEmpty();
    return trackEnd(isLast ? response.addHeader(CLOSE) : response);
  }

  /** Wraps a response, to detect the end of its body. */
  private HttpResponse trackEnd(HttpResponse response) {
    ResponseEntity entity = response.entity();
    isLastResponseWhole = isHead || entity instanceof HttpEntity.Strict;
    if (isLastResponseWhole) return response;
    Source<ByteString, ?> bytes =
        entity.getDataBytes().statefulMap(() -> this, Pair::create, PendingRequests::endOfBody);
    if (entity.isChunked())
      return response.withEntity(HttpEntities.createChunked(entity.getContentType(), bytes));
    return response.withEntity(
        HttpEntities.create(
            entity.getContentType(),
            entity.getContentLengthOption().orElseThrow(),
            // A slow client is not an error to log. The incomplete body resets its connection.
            bytes.onErrorComplete(BackpressureTimeoutException.class)));
  }

  private Optional<ByteString> endOfBody() {
    isLastResponseWhole = true;
    return Optional.empty();
  }
}
