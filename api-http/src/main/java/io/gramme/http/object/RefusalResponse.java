package io.gramme.http.object;

import io.gramme.api.keys.RefusalText;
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
        : response();
  }

  /**
   * The response to any other request. It has a {@code Retry-After} header if a retry can succeed.
   */
  public Response response() {
    return response(new RefusalText(refusal).sentence());
  }

  private Response response(String sentence) {
    Response response = Response.text(status(), sentence + "\n");
    if (refusal instanceof Refusal.WrongTime wrong)
      return response.with(WriteHeader.TIME, Long.toString(wrong.required().micros()));
    return refusal.isTransient() || refusal instanceof Refusal.RingChanged
        ? response.with("Retry-After", "1")
        : response;
  }

  private int status() {
    if (refusal instanceof Refusal.QuorumExceedsReplicas) return 400;
    if (refusal instanceof Refusal.TooManySiblings || refusal instanceof Refusal.WrongDataType)
      return 409;
    if (refusal instanceof Refusal.ContextOutdated) return 412;
    if (refusal instanceof Refusal.ObjectTooLarge || refusal instanceof Refusal.StateTooLarge)
      return 413;
    return 503;
  }
}
