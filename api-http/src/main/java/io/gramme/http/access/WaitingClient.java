package io.gramme.http.access;

import io.gramme.api.access.Requester;
import io.gramme.api.waiting.Waiter;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The client of a request that has passed its first check, and waits for a change. */
public record WaitingClient(Request request, RequestCheck access)
    implements Waiter<Supplier<Response>> {

  @Override
  public CompletionStage<Optional<Supplier<Response>>> refusal() {
    return access.checkAgain(request).thenApply(refusal -> refusal.map(it -> () -> it));
  }

  @Override
  public Requester requester() {
    return request.client().requester();
  }

  @Override
  public CompletionStage<?> whenDisconnected() {
    return request.client().whenDisconnected();
  }

  @Override
  public Supplier<Response> response(Interruption why) {
    ErrorReason reason =
        switch (why) {
          case LIMIT -> ErrorReason.OVERLOADED;
          case STOP -> ErrorReason.NOT_READY;
          case DISCONNECTED -> ErrorReason.OTHER;
        };
    return () -> Response.unavailable(reason, why.sentence());
  }
}
