package io.gramme.http.access;

import io.gramme.api.access.Caller;
import io.gramme.api.access.Decision;
import io.gramme.api.access.Peer;
import io.gramme.api.access.Requester;
import io.gramme.api.access.Requirement;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.http.exchange.Client;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The client of a checked request. It tells the audit log later who has sent the request. */
record CheckedClient(Client client, Decision.Allowed decision, RequestCheck check, Request head)
    implements Client {

  /** The sender of a request that was checked; without a name for all others. */
  static Caller callerOf(Client client) {
    return client instanceof CheckedClient checked
        ? checked.decision().caller()
        : Caller.Unknown.NAMELESS;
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
  public Requester requester() {
    return client.requester().identifiedAs(decision.caller());
  }

  @Override
  public Peer peer() {
    return client.peer();
  }

  @Override
  public void rejected() {
    client.rejected();
  }

  @Override
  public CompletionStage<Optional<Response>> refusalOf(Requirement needs) {
    return check.refusalOf(head, needs);
  }

  @Override
  public Optional<Caller.Known> user() {
    return decision.isEnforced() && decision.caller() instanceof Caller.Known known
        ? Optional.of(known)
        : Optional.empty();
  }

  @Override
  public boolean has(Permission permission, GrantScope on) {
    return !decision.isEnforced() || check.access().allows(decision.caller(), permission, on);
  }
}
