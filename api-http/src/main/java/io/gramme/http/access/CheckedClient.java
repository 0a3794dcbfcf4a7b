package io.gramme.http.access;

import io.gramme.api.access.Caller;
import io.gramme.api.access.Decision;
import io.gramme.api.access.Peer;
import io.gramme.http.exchange.Client;
import java.util.concurrent.CompletionStage;

/** The client of a checked request. It tells the audit log later who has sent the request. */
record CheckedClient(Client client, Decision.Allowed decision) implements Client {

  /** The sender of a request that was checked; without a name for all others. */
  static Caller callerOf(Client client) {
    return client instanceof CheckedClient checked ? checked.decision().caller() : Caller.NAMELESS;
  }

  @Override
  public CompletionStage<?> whenDisconnected() {
    return client.whenDisconnected();
  }

  @Override
  public <T> CompletionStage<T> untimed(CompletionStage<T> wait) {
    return client.untimed(wait);
  }

  @Override
  public boolean isHttps() {
    return client.isHttps();
  }

  @Override
  public boolean isObserver() {
    return decision.isObserver();
  }

  @Override
  public Peer peer() {
    return client.peer();
  }

  @Override
  public void rejected() {
    client.rejected();
  }
}
