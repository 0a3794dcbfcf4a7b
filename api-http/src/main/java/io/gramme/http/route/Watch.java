package io.gramme.http.route;

import io.gramme.api.datatypes.DataTypeRead;
import io.gramme.api.waiting.Attempts;
import io.gramme.api.waiting.WatchPause;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Status;
import io.gramme.http.metrics.MeasuredRequest;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.data.KeyValue;
import io.gramme.service.data.KeyValue.ChangeCheck;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A read of a key with the parameter {@code wait}. Each attempt is the ordinary read with the same
 * parameters and headers, so a watch has its guarantees.
 */
final class Watch implements Attempts<Supplier<Response>> {

  private final Key key;
  private final KeyValue store;
  private final boolean awaitsValue;
  private final Function<KeyValue, DeferredResponse> read;
  private final Supplier<MeasuredRequest> measurements;
  private volatile boolean isRepeated;

  /** Whether the node had no room for the last read. Other watches may have taken it. */
  private volatile boolean isOverloaded;

  private volatile OptionalLong expiresMillis = OptionalLong.empty();
  private volatile ChangeCheck check = ChangeCheck.NONE;

  /**
   * @param read the ordinary read, from a store
   * @param measurements begins the measurement of an attempt
   */
  Watch(
      Request request,
      Key key,
      KeyValue store,
      Function<KeyValue, DeferredResponse> read,
      Supplier<MeasuredRequest> measurements) {
    this.key = key;
    this.store = store;
    this.awaitsValue = request.header("If-None-Match").isEmpty();
    this.read = read;
    this.measurements = measurements;
  }

  /**
   * Repeated reads would hide the slow requests of clients from admission control. The reads of one
   * key often begin together, so they share one copy of the value.
   */
  @Override
  public CompletionStage<Result<Supplier<Response>>> attempt() {
    MeasuredRequest measured = measurements.get();
    DeferredResponse deferred =
        read.apply((isRepeated ? store.unmeasured() : store).sharingReads());
    boolean mayRetry = isRepeated && deferred instanceof DeferredResponse.Later;
    isRepeated = true;
    CompletionStage<Response> response =
        deferred instanceof DeferredResponse.Now now
            ? CompletableFuture.completedStage(now.response())
            : response((DeferredResponse.Later<?>) deferred);
    return response.thenApply(it ->
        new Result<>(() -> measured.endingWith(it), isFinal(it) && !(mayRetry && isOverloaded)));
  }

  private <T> CompletionStage<Response> response(DeferredResponse.Later<T> later) {
    return later
        .stage()
        .thenApply(outcome -> {
          Optional<Siblings> found = siblingsOf(outcome);
          isOverloaded = isOverload(outcome);
          expiresMillis = found.map(Siblings::firstExpiryMillis).orElse(OptionalLong.empty());
          check = found.map(it -> store.changeCheck(key, it)).orElse(ChangeCheck.NONE);
          return later.then().apply(outcome);
        });
  }

  private static Optional<Siblings> siblingsOf(Object outcome) {
    if (outcome instanceof DataTypeRead.Found found) return Optional.of(found.siblings());
    return outcome instanceof ReadOutcome.Found found
        ? Optional.of(found.siblings())
        : Optional.empty();
  }

  private static boolean isOverload(Object outcome) {
    if (outcome instanceof DataTypeRead.Refused refused)
      return refused.why() instanceof Refusal.Overloaded;
    return outcome instanceof ReadOutcome.Refused refused
        && refused.why() instanceof Refusal.Overloaded;
  }

  private boolean isFinal(Response response) {
    return response.status() != Status.NOT_MODIFIED
        && !(awaitsValue && response.status() == Status.NOT_FOUND);
  }

  @Override
  public CompletionStage<Boolean> isUnchanged() {
    return check.isUnchanged();
  }

  @Override
  public Duration longestPause(int waiting) {
    if (isOverloaded) return LONGEST_PAUSE;
    OptionalLong left = expiresMillis.stream().map(at -> at - store.nowMillis()).findFirst();
    return new WatchPause(hasSigns(), left).longest(waiting);
  }

  @Override
  public boolean hasSigns() {
    return store.hasReplicaOf(key);
  }

  @Override
  public Runnable listen(Runnable listener) {
    return store.whenStored(key, listener);
  }
}
