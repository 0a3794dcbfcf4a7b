package io.gramme.http.object;

import io.gramme.api.keys.TokenSession;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Token;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Key;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.data.KeyValue;
import java.util.Optional;
import java.util.function.Function;

/**
 * The tokens of a request for a key: those that it sends in {@code X-Gramme-After}, and the one
 * that it asks for with {@code token=true}.
 *
 * @param properties the properties of the key's bucket
 */
public record TokenHeaders(Request request, BucketProperties properties) {

  private static final String PARAMETER = "token";
  private static final String AFTER = "X-Gramme-After";
  private static final String TOKEN = "X-Gramme-Token";

  /** Whether a request sends a token or has the parameter. */
  public static boolean areIn(Request request) {
    return request.header(AFTER).isPresent() || asksForToken(request);
  }

  private static boolean asksForToken(Request request) {
    return request.query().first(PARAMETER).filter("true"::equals).isPresent();
  }

  /**
   * Serves the request.
   *
   * @param key empty if the node chooses the key, so that no token can exist yet
   * @param resource creates the response with a store
   */
  public DeferredResponse serve(
      Optional<Key> key, KeyValue store, Function<KeyValue, DeferredResponse> resource) {
    Token after;
    try {
      after = after(key);
    } catch (MalformedBytesException e) {
      return invalid(
          AFTER + " is invalid: " + e.getMessage() + "; send an " + TOKEN + " of this key");
    }
    Reconciliation reconciliation =
        properties.keepsSiblings() ? Reconciliation.KEEP_SIBLINGS : Reconciliation.LAST_WRITE_WINS;
    TokenSession session = new TokenSession(store, reconciliation, after);
    DeferredResponse deferred = resource.apply(session);
    return asksForToken(request) && deferred instanceof DeferredResponse.Later<?> later
        ? withToken(later, session)
        : deferred;
  }

  /** The header is a list, because concurrent requests of one client return a token each. */
  private Token after(Optional<Key> key) {
    Token all = Token.NONE;
    for (String text : request.headerList(AFTER).split(",")) {
      if (text.isBlank()) continue;
      if (key.isEmpty()) throw new MalformedBytesException("a new key has no token yet");
      all = all.and(Token.decode(text.strip(), key.get()));
    }
    return all;
  }

  private static <T> DeferredResponse withToken(
      DeferredResponse.Later<T> later, TokenSession session) {
    return DeferredResponse.later(
        later.stage(), result -> withToken(later.then().apply(result), session));
  }

  /** 404 and 412 show the state of the key too. */
  private static Response withToken(Response response, TokenSession session) {
    if (response.isProblem() && response.status() != 404 && response.status() != 412)
      return response;
    return session.encodedToken().map(text -> response.with(TOKEN, text)).orElse(response);
  }

  private static DeferredResponse invalid(String sentence) {
    return DeferredResponse.now(Response.text(400, sentence + "\n"));
  }
}
