package io.gramme.pb.field;

import io.gramme.api.keys.RefusalText;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.pb.exchange.Reply;
import io.gramme.request.coordination.Refusal;
import java.util.Locale;
import java.util.Optional;

/**
 * The error for a refusal. Programs compare some of Riak's texts, so those are exact. All others
 * are the sentences of HTTP.
 */
public record ErrorText(Refusal refusal) {

  /** The error frame. */
  public Reply reply() {
    return Reply.error(text(), outcome());
  }

  /** The error frame for an update that must not be applied twice. */
  public Reply replyToIncrement() {
    return Reply.error(exact().orElseGet(new RefusalText(refusal)::ofIncrement), outcome());
  }

  /** The text of {@link #reply}. */
  public String text() {
    return exact().orElseGet(new RefusalText(refusal)::sentence);
  }

  private Optional<String> exact() {
    if (refusal instanceof Refusal.TimedOut) return Optional.of("timeout");
    if (refusal instanceof Refusal.Overloaded
        || refusal instanceof Refusal.NotReady
        || refusal instanceof Refusal.NoMajority) return Optional.of("overload");
    if (refusal instanceof Refusal.QuorumExceedsReplicas exceeds)
      return Optional.of("{n_val_violation," + exceeds.replicas() + "}");
    if (!(refusal instanceof Refusal.Unsatisfied it)) return Optional.empty();
    String name = it.requirement().name().toLowerCase(Locale.ROOT);
    return Optional.of("{" + name + "_val_unsatisfied," + it.required() + "," + it.got() + "}");
  }

  private RequestOutcome outcome() {
    if (refusal instanceof Refusal.TooManySiblings
        || refusal instanceof Refusal.WrongDataType
        || refusal instanceof Refusal.ContextOutdated) return RequestOutcome.CONFLICT;
    return refusal.cause().isPresent() ? RequestOutcome.UNAVAILABLE : RequestOutcome.REFUSED;
  }
}
