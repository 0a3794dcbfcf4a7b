package io.gramme.http.object;

import io.gramme.api.keys.RefusalText;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.Response;
import io.gramme.request.coordination.Refusal;

/** Converts a refusal into a response with its {@linkplain RefusalText sentence}. */
public record RefusalResponse(Refusal refusal) {

  /** The response to a read. */
  public Response responseToRead() {
    return response(new RefusalText(refusal).ofRead());
  }

  /** The response to an update that must not be applied twice. */
  public Response responseToIncrement() {
    return refusal.mayBeApplied()
        ? Response.text(503, new RefusalText(refusal).ofIncrement() + "\n")
            .because(ErrorReason.OUTCOME_UNKNOWN)
        : response();
  }

  /**
   * The response to any other request. It has a {@code Retry-After} header if a retry can succeed.
   */
  public Response response() {
    return response(new RefusalText(refusal).sentence());
  }

  private Response response(String sentence) {
    Response response = Response.text(status(), sentence + "\n").because(reason());
    if (refusal instanceof Refusal.WrongTime wrong)
      return response.with(WriteHeader.TIME, Long.toString(wrong.required().micros()));
    return refusal.isTransient() || refusal instanceof Refusal.RingChanged
        ? response.with("Retry-After", "1")
        : response;
  }

  /** The reason for programs. */
  public ErrorReason reason() {
    return switch (refusal) {
      // A candidate that has become unreachable may have received the write.
      case Refusal.NotReady(String why) when why.equals(Refusal.NO_COORDINATOR) ->
          ErrorReason.NO_QUORUM;
      case Refusal.NotReady _, Refusal.NoMajority _, Refusal.WrongTime _ -> ErrorReason.NOT_READY;
      case Refusal.Overloaded _ -> ErrorReason.OVERLOADED;
      case Refusal.DiskError _ -> ErrorReason.DISK_ERROR;
      case Refusal.TokenUnsatisfied _ -> ErrorReason.TOKEN_UNSATISFIED;
      case Refusal.Unsatisfied _, Refusal.RingChanged _ -> ErrorReason.NO_QUORUM;
      case Refusal.TimedOut _ -> ErrorReason.TIMED_OUT;
      case Refusal.TooManySiblings _ -> ErrorReason.TOO_MANY_SIBLINGS;
      case Refusal.WrongDataType _ -> ErrorReason.WRONG_DATA_TYPE;
      case Refusal.ConditionFailed _ -> ErrorReason.CHANGED;
      default -> refusal.mayBeApplied() ? ErrorReason.OUTCOME_UNKNOWN : ErrorReason.OTHER;
    };
  }

  private int status() {
    return switch (refusal) {
      case Refusal.QuorumExceedsReplicas _ -> 400;
      case Refusal.TooManySiblings _, Refusal.WrongDataType _ -> 409;
      case Refusal.ContextOutdated _ -> 412;
      case Refusal.ObjectTooLarge _, Refusal.StateTooLarge _, Refusal.ExceedsIndex _ -> 413;
      default -> 503;
    };
  }
}
