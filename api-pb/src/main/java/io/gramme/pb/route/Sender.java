package io.gramme.pb.route;

import io.gramme.api.access.AccessCheck;
import io.gramme.api.access.Attempt;
import io.gramme.api.access.Credentials;
import io.gramme.api.access.Decision;
import io.gramme.api.access.Requirement;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The sender of a request, as the access check of all ports sees it.
 *
 * @param request the name of the request in the audit log
 */
record Sender(Call call, Credentials credentials, String request) {

  private static final Reply NOT_ENCRYPTED =
      Reply.refused("Security is enabled, please STARTTLS first");
  private static final Reply NOT_LOGGED_IN =
      Reply.refused("Security is enabled, please authenticate first");

  /** Checks the sender. The stage is complete, except for a password that was not used lately. */
  CompletionStage<Decision> check(Requirement needs) {
    AccessCheck access = call.services().shared().access();
    return access.isOff()
        ? CompletableFuture.completedFuture(Decision.UNCHECKED)
        : access.check(attempt(needs)).thenApply(this::recorded);
  }

  private Decision recorded(Decision decision) {
    if (decision instanceof Decision.Allowed allowed) call.identify(allowed.caller());
    return decision;
  }

  /**
   * No request of this port changes the ring, and a node without one serves no data. For a closed
   * node, all requests are therefore reads.
   */
  Attempt attempt(Requirement needs) {
    return new Attempt(call.peer(), credentials, "pb " + request, needs, Attempt.Kind.READ);
  }

  /** The error for a refusal, with Riak's text. */
  static Reply reply(Decision.Refused refused) {
    return switch (refused.reason()) {
      case NOT_ENCRYPTED -> NOT_ENCRYPTED;
      case UNKNOWN, NOT_UTF8 -> NOT_LOGGED_IN;
      case FORBIDDEN -> Reply.refused(refused.sentence());
      case BUSY, CLOSED -> Reply.OVERLOAD;
    };
  }
}
