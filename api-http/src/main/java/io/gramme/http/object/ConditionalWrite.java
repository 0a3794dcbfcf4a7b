package io.gramme.http.object;

import io.gramme.coordination.ReadOptions;
import io.gramme.coordination.WriteOptions;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Response;
import io.gramme.model.Key;
import io.gramme.service.data.KeyValue;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A read that checks the conditions of a request, followed by the write if they hold. Both share
 * the timeout of the request.
 *
 * @param parameters the parameters of the request, which also determine the quorums of the read
 */
record ConditionalWrite(
    KeyValue store, WriteConditions conditions, Key key, Parameters parameters) {

  /** The write that follows when the conditions hold. */
  interface Write {
    /**
     * @param holds the result of the read
     * @param rest the options with the remaining time
     */
    CompletionStage<Response> after(WriteConditions.Holds holds, WriteOptions rest);
  }

  /** Reads, evaluates the conditions, and writes. */
  DeferredResponse perform(ReadOptions reading, WriteOptions options, Write write) {
    Optional<Response> problem = parameters.problem().or(conditions::problem);
    if (problem.isPresent()) return DeferredResponse.now(problem.get());
    long startNanos = System.nanoTime();
    return DeferredResponse.later(
        store
            .get(key, reading)
            .thenCompose(
                outcome -> {
                  WriteConditions.Result result =
                      conditions.evaluate(outcome, options.identity(), store.nowMillis());
                  if (result instanceof WriteConditions.Fails fails) return done(fails.response());
                  Duration remaining = options.timeout().minusNanos(System.nanoTime() - startNanos);
                  if (remaining.toMillis() < 1) return done(RefusalResponse.timedOut());
                  return write.after((WriteConditions.Holds) result, options.within(remaining));
                }),
        response -> response);
  }

  private static CompletionStage<Response> done(Response response) {
    return CompletableFuture.completedStage(response);
  }
}
