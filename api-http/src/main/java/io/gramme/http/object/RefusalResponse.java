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
    // A candidate that has become unreachable may have received the write.
    if (refusal instanceof Refusal.NotReady it)
      return it.why().equals(Refusal.NO_COORDINATOR)
          ? ErrorReason.NO_QUORUM
          : ErrorReason.NOT_READY;
    if (refusal instanceof Refusal.NoMajority || refusal instanceof Refusal.WrongTime)
      return ErrorReason.NOT_READY;
    if (refusal instanceof Refusal.Overloaded) return ErrorReason.OVERLOADED;
    if (refusal instanceof Refusal.DiskError) return ErrorReason.DISK_ERROR;
    if (refusal instanceof Refusal.TokenUnsatisfied) return ErrorReason.TOKEN_UNSATISFIED;
    if (refusal instanceof Refusal.Unsatisfied || refusal instanceof Refusal.RingChanged)
      return ErrorReason.NO_QUORUM;
    if (refusal instanceof Refusal.TimedOut) return ErrorReason.TIMED_OUT;
    if (refusal instanceof Refusal.TooManySiblings) return ErrorReason.TOO_MANY_SIBLINGS;
    if (refusal instanceof Refusal.WrongDataType) return ErrorReason.WRONG_DATA_TYPE;
    if (refusal instanceof Refusal.ConditionFailed) return ErrorReason.CHANGED;
    return refusal.mayBeApplied() ? ErrorReason.OUTCOME_UNKNOWN : ErrorReason.OTHER;
  }

  private int status() {
    if (refusal instanceof Refusal.QuorumExceedsReplicas) return 400;
    if (refusal instanceof Refusal.TooManySiblings || refusal instanceof Refusal.WrongDataType)
      return 409;
    if (refusal instanceof Refusal.ContextOutdated) return 412;
    if (refusal instanceof Refusal.ObjectTooLarge
        || refusal instanceof Refusal.StateTooLarge
        || refusal instanceof Refusal.ExceedsIndex) return 413;
    return 503;
  }
}
