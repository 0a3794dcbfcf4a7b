package io.gramme.http.access;

import io.gramme.api.access.AccessCheck;
import io.gramme.api.access.Decision;
import io.gramme.api.access.Requirement;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.Client;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.route.RouteTable;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Passes requests to the {@link AccessCheck}, and turns its refusals into responses. The statuses
 * are those of Riak, whose clients read no text: 426 for a plain connection, 401 for missing or
 * wrong credentials, 403 for a missing permission. Thread-safe.
 */
public record RequestCheck(AccessCheck access) {

  private static final String CHALLENGE = "WWW-Authenticate";
  private static final String REALM = "Basic realm=\"Riak\"";
  private static final String TRY_HTTPS =
      "Security is enabled and Gramme does not accept credentials over HTTP. Try HTTPS instead.";

  /**
   * The result of a check.
   *
   * @param request the request, whose client now has an identity
   * @param refusal the response if the request is rejected
   */
  public record Result(Request request, Optional<Response> refusal) {}

  /** Whether no request needs a check. */
  public boolean isOff() {
    return access.isOff();
  }

  /** Checks a request before its body is read. */
  public CompletionStage<Result> check(Request head) {
    Optional<Requirement> entry = RouteTable.needs(head);
    return access
        .check(new RequestHead(head).attempt(entry.orElse(Requirement.ANY_USER)))
        .thenApply(decision -> result(head, decision, entry.isPresent()));
  }

  /** Checks a waiting request again. Empty if it may continue. */
  CompletionStage<Optional<Response>> checkAgain(Request request) {
    Requirement needs = RouteTable.needs(request).orElseThrow();
    return access
        .checkAgain(new RequestHead(request).attempt(needs))
        .thenApply(decision -> result(request, decision, true).refusal());
  }

  CompletionStage<Optional<Response>> refusalOf(Request head, Requirement needs) {
    return access
        .check(new RequestHead(head).attempt(needs))
        .thenApply(decision -> result(head, decision, true).refusal());
  }

  /** While permissions are enforced, no path without a requirement reaches a resource. */
  private Result result(Request head, Decision decision, boolean hasRequirement) {
    if (!(decision instanceof Decision.Allowed allowed))
      return new Result(head, Optional.of(response((Decision.Refused) decision)));
    if (allowed.isEnforced() && !hasRequirement)
      return new Result(head, Optional.of(Response.noSuchResource()));
    Client client = new CheckedClient(head.client(), allowed, this, head);
    return new Result(head.with(head.body(), client), Optional.empty());
  }

  private static Response response(Decision.Refused refused) {
    int status = refused.reason().status();
    String line = refused.sentence() + "\n";
    return switch (refused.reason()) {
      case NOT_ENCRYPTED -> Response.text(status, TRY_HTTPS).with("Upgrade", "TLS/1.2");
      case UNKNOWN -> Response.text(status, line).with(CHALLENGE, REALM);
      case NOT_UTF8 -> Response.text(status, line).with(CHALLENGE, REALM + ", charset=\"UTF-8\"");
      case FORBIDDEN -> Response.text(status, line).because(ErrorReason.PERMISSION_DENIED);
      case BUSY -> Response.overloaded(refused.sentence());
      case CLOSED -> Response.unavailable(ErrorReason.NOT_READY, refused.sentence());
    };
  }
}
