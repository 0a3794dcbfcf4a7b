package io.gramme.http.object;

import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.util.Optional;
import java.util.OptionalLong;

/** The header with the lifetime of a write, and with the remaining seconds of a read. */
public final class ExpiresInHeader {

  public static final String NAME = ParsedWrite.EXPIRES_IN;

  private ExpiresInHeader() {}

  /** The lifetime of a request; empty if it is invalid. */
  public static Optional<Lifetime> lifetime(Request request) {
    Optional<String> text = request.header(NAME);
    if (text.isEmpty()) return Optional.of(Lifetime.DEFAULT);
    if (request.headerLines(NAME).size() > 1) return Optional.empty();
    return Lifetime.parse(text.get().strip());
  }

  /** 400 for a request without a valid {@link #lifetime}. */
  public static Response invalid(Request request) {
    return Response.text(400, request.nameOf(NAME) + ParsedWrite.BAD_LIFETIME);
  }

  /** The response with the remaining seconds, if there is an expiry time. */
  public static Response addedTo(Response response, Expiry expiry, long nowMillis) {
    OptionalLong left = expiry.secondsLeft(nowMillis);
    return left.isPresent() ? response.with(NAME, String.valueOf(left.getAsLong())) : response;
  }
}
