package io.gramme.http.batch;

import io.gramme.api.limits.ByteBudget;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.data.KeyWindow;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.LongPredicate;

/** Runs the {@link KeyWindow}s of a node, within the memory for responses. Thread-safe. */
public final class KeyWindows {

  /** Many batches together leave the limit of requests in flight to other clients. */
  private static final int SHARED_PLACES = 3 * KeyWindow.WIDE;

  private final Semaphore places = new Semaphore(SHARED_PLACES);
  private final ByteBudget responses;

  public KeyWindows(ByteBudget responses) {
    this.responses = responses;
  }

  /**
   * Runs the keys of a request, until its client disconnects.
   *
   * @param heldBytes the size of the records that the request already holds. They share the
   *     reservation of the results, because only the single reservation of a client may exceed the
   *     limit
   * @param otherBytes the size of the response without the results
   * @param respond receives the results of the first keys; at least one, if there is a key
   */
  public <T extends KeyWindow.Result> DeferredResponse run(
      long heldBytes,
      Request request,
      KeyWindow.Bounds bounds,
      long otherBytes,
      KeyWindow.Request<T> each,
      Function<Queue<T>, CompletionStage<Response>> respond) {
    ByteBudget.Reservation memory = responses.open(request.client()::requester);
    if (!memory.resize(heldBytes))
      return DeferredResponse.now(Response.overloaded(memory.refusal()));
    // Results that took all room would leave none for their own response.
    LongPredicate hasRoom =
        bytes ->
            memory.resize(heldBytes + (bytes <= ByteBudget.LARGE_BYTES ? 0 : bytes + otherBytes));
    var window =
        new KeyWindow<>(bounds, new KeyWindow.Room(places, hasRoom, System::nanoTime), each);
    CompletionStage<Response> response =
        window
            .run()
            .thenCompose(results ->
                results.isEmpty() && bounds.keys() > 0
                    ? CompletableFuture.completedStage(Response.overloaded(memory.refusal()))
                    : respond.apply(results))
            // The server makes its own reservation for the response.
            .whenComplete((done, failure) -> memory.release());
    request.client().whenDisconnected().thenRun(window::stop);
    return DeferredResponse.later(response, it -> it);
  }
}
