package io.gramme.http.exchange;

import io.gramme.api.waiting.Attempts;
import io.gramme.core.model.Blob;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A response, or the future result from which it is created. The server adds its own step to the
 * function of {@link Later}. This avoids an additional future per request.
 */
public sealed interface DeferredResponse {

  /** A response that is complete. */
  record Now(Response response) implements DeferredResponse {}

  /**
   * A response that depends on the result of a service.
   *
   * @param stage the future result
   * @param then creates the response from the result
   */
  record Later<T>(CompletionStage<T> stage, Function<? super T, Response> then)
      implements DeferredResponse {

    public CompletionStage<Response> response() {
      return stage.thenApply(then);
    }
  }

  /** A response whose kind depends on the result of a service. */
  record LaterAny(CompletionStage<DeferredResponse> stage) implements DeferredResponse {}

  /**
   * A response that waits for a change.
   *
   * @param attempts the reads or pages; the server calls only the supplier of the response that it
   *     sends
   * @param time the time after which the client receives a result that is not final
   */
  record Waiting(Attempts<Supplier<Response>> attempts, Duration time)
      implements DeferredResponse {}

  /**
   * A response with status 200 whose length is unknown.
   *
   * @param contentType the content type, as in {@link Response}
   * @param source the source of the chunks; not used if the client requests no body
   */
  record Chunked(String contentType, List<Header> headers, ChunkSource source)
      implements DeferredResponse {
    public Chunked(String contentType, ChunkSource source) {
      this(contentType, List.of(), source);
    }
  }

  /** The source of the chunks of one response. */
  interface ChunkSource {

    /**
     * The next chunk. The server calls this when the client has received the previous chunk, and
     * not after the last one. If the stage fails, the connection closes.
     */
    CompletionStage<Chunk> next();

    /** The last chunk, which replaces one that exceeds the memory budget. */
    Chunk overloaded();

    /**
     * Stops the work of the source, because the response has ended or the client has disconnected.
     */
    void end();
  }

  /**
   * One chunk of a body.
   *
   * @param bytes the content, never empty
   * @param isLast whether the response ends with this chunk
   */
  record Chunk(Blob bytes, boolean isLast) {}

  /**
   * This response with a further step before it is sent. The step may add headers, and receives a
   * stream without its body. A response that waits for a change stays as it is.
   */
  default DeferredResponse beforeSending(Function<Response, CompletionStage<Response>> step) {
    if (this instanceof Now now) return later(step.apply(now.response()), it -> it);
    if (this instanceof Later<?> later) return later(later.response().thenCompose(step), it -> it);
    if (this instanceof LaterAny any)
      return new LaterAny(any.stage().thenApply(it -> it.beforeSending(step)));
    if (!(this instanceof Chunked stream)) return this;
    return new LaterAny(
        step.apply(new Response(Status.OK, stream.contentType(), stream.headers(), Blob.EMPTY))
            .thenApply(head -> new Chunked(stream.contentType(), head.headers(), stream.source())));
  }

  static DeferredResponse now(Response response) {
    return new Now(response);
  }

  static <T> DeferredResponse later(CompletionStage<T> stage, Function<? super T, Response> then) {
    return new Later<>(stage, then);
  }
}
