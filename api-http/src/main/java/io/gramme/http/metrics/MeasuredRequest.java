package io.gramme.http.metrics;

import io.gramme.api.metrics.Operation;
import io.gramme.api.metrics.RequestMetrics;
import io.gramme.api.metrics.RequestMetrics.Measurement;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Status;
import io.gramme.request.coordination.ReadOutcome;

/** Ends the measurement of a request with the outcome of its response. */
public record MeasuredRequest(RequestMetrics metrics, Measurement measurement) {

  /** Starts to measure a request for an existing bucket type. */
  public static MeasuredRequest begin(RequestMetrics metrics, Operation operation, String type) {
    return new MeasuredRequest(metrics, metrics.begin(operation, type));
  }

  /** The operation of a method on a key. */
  public static Operation operationOf(String method) {
    return switch (method) {
      case "PUT", "POST" -> Operation.PUT;
      case "PATCH" -> Operation.PATCH;
      case "DELETE" -> Operation.DELETE;
      default -> Operation.GET;
    };
  }

  /** Returns the same response, and records the request when the response is complete. */
  public DeferredResponse endingWith(DeferredResponse deferred) {
    if (deferred instanceof DeferredResponse.Later<?> later) return later(later);
    if (deferred instanceof DeferredResponse.LaterAny later)
      return new DeferredResponse.LaterAny(later.stage().thenApply(this::endingWith));
    int status = deferred instanceof DeferredResponse.Now now ? now.response().status() : Status.OK;
    measurement.end(outcomeOf(status));
    return deferred;
  }

  /** Returns the same response, and records the request. */
  public Response endingWith(Response response) {
    measurement.end(outcomeOf(response.status()));
    return response;
  }

  /** Records a read that has no response of its own. */
  public void endRead(ReadOutcome read, int status) {
    metrics.countSiblings(read);
    measurement.end(outcomeOf(status));
  }

  private <T> DeferredResponse later(DeferredResponse.Later<T> later) {
    return DeferredResponse.later(
        later.stage(),
        outcome -> {
          Response response = later.then().apply(outcome);
          if (outcome instanceof ReadOutcome read) metrics.countSiblings(read);
          return endingWith(response);
        });
  }

  private static RequestOutcome outcomeOf(int status) {
    return switch (status) {
      case Status.NOT_FOUND -> RequestOutcome.ABSENT;
      case Status.CONFLICT, Status.PRECONDITION_FAILED -> RequestOutcome.CONFLICT;
      case Status.UNAVAILABLE -> RequestOutcome.UNAVAILABLE;
      default -> {
        if (Status.isServerError(status)) yield RequestOutcome.FAILED;
        yield Status.isClientError(status) ? RequestOutcome.REFUSED : RequestOutcome.DONE;
      }
    };
  }
}
