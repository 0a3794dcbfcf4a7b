package io.gramme.http.object;

import io.gramme.api.keys.KeyRules;
import io.gramme.api.limits.Limits;
import io.gramme.core.causality.Context;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The result of parsing a request that stores a value. */
sealed interface ParsedWrite {

  /** The header with the lifetime of a value in seconds. */
  String EXPIRES_IN = "X-Gramme-Expires-In";

  /** The header with the causal context. */
  String CONTEXT = "X-Riak-Vclock";

  String BAD_LIFETIME =
      " is a number of seconds, 0 for never, at most "
          + Lifetime.MAX_SECONDS
          + ", and occurs only once\n";

  Pattern MEDIA_TYPE = Pattern.compile("[^\\s/;,]+/[^\\s/;,]+\\s*(;.*)?");

  /**
   * A valid request.
   *
   * @param seen the context of the client's last read; {@link Context#BLIND} if there is none
   * @param lifetime the lifetime of the value
   */
  record Valid(Value value, Context seen, Lifetime lifetime) implements ParsedWrite {}

  record Invalid(Response response) implements ParsedWrite {}

  /** Parses the headers and the body of a request that stores a value. */
  static ParsedWrite of(Request request, BucketPath path, Key key, Limits limits, long nowMillis) {
    Optional<Response> typeProblem = typeProblem(request);
    if (typeProblem.isPresent()) return new Invalid(typeProblem.get());
    if (isPythonsNone(request))
      return new Invalid(
          Response.text(400, "the value is missing; write the JSON value null in a batch\n"));
    CausalContext context = context(request);
    if (context instanceof Unreadable unreadable) return new Invalid(unreadable.response());
    Optional<Lifetime> lifetime = ExpiresInHeader.lifetime(request);
    if (lifetime.isEmpty()) return new Invalid(ExpiresInHeader.invalid(request));
    Optional<Expiry> kept = UpdateHeaders.keptExpiry(request, nowMillis);
    if (kept.isEmpty())
      return new Invalid(
          Response.text(400, UpdateHeaders.KEEP_EXPIRY + " must be that header of a read\n"));
    ObjectMetadata metadata = ObjectMetadata.of(request, path);
    if (metadata.problem().isPresent())
      return new Invalid(Response.text(400, metadata.problem().get()));
    String contentType = request.header("Content-Type").orElseThrow();
    Value value = new Value(contentType, metadata.list(), request.body());
    if (!KeyRules.metadataFits(value, limits))
      return new Invalid(Response.text(431, KeyRules.metadataTooLarge(limits) + "\n"));
    Optional<String> entriesProblem = KeyRules.entriesProblem(key, value);
    if (entriesProblem.isPresent())
      return new Invalid(Response.text(413, entriesProblem.get() + "\n"));
    if (lifetime.get().equals(Lifetime.DEFAULT)) value = value.expiring(kept.get());
    return new Valid(value, ((Known) context).context(), lifetime.get());
  }

  /**
   * The Python client of OpenAPI Generator sends {@code None} as an empty body, which no schema can
   * prevent. All other clients may store an empty value with any content type, as in Riak.
   */
  private static boolean isPythonsNone(Request request) {
    return request.body().size() == 0
        && request.header("Content-Type").orElseThrow().equals("application/json")
        && request
            .header("User-Agent")
            .filter(agent -> agent.startsWith("OpenAPI-Generator/") && agent.endsWith("/python"))
            .isPresent();
  }

  private static Optional<Response> typeProblem(Request request) {
    List<String> types = request.headerLines("Content-Type");
    if (types.isEmpty() || types.get(0).isEmpty())
      return Optional.of(Response.text(400, "Missing Content-Type request header"));
    if (types.size() > 1)
      return Optional.of(Response.text(400, "more than one Content-Type request header\n"));
    if (MEDIA_TYPE.matcher(types.get(0)).matches()) return Optional.empty();
    return Optional.of(
        Response.text(
            415,
            "\""
                + new Excerpt(types.get(0))
                + "\" is not a valid media type for the Content-type header.\n"));
  }

  /** The causal context that a client sends. */
  sealed interface CausalContext {}

  record Known(Context context) implements CausalContext {}

  record Unreadable(Response response) implements CausalContext {}

  /** Reads the causal context of a write. */
  static CausalContext context(Request request) {
    return context(request, CONTEXT);
  }

  /**
   * Reads the causal context in a header.
   *
   * @return {@link Context#BLIND} if the header is absent
   */
  static CausalContext context(Request request, String name) {
    List<String> lines = request.headerLines(name);
    if (lines.isEmpty()) return new Known(Context.NONE);
    if (lines.size() > 1) return unreadable(request, name, "is there " + lines.size() + " times");
    String text = lines.get(0).strip();
    if (text.isEmpty()) return unreadable(request, name, "is empty");
    try {
      return new Known(Context.decode(text));
    } catch (MalformedBytesException e) {
      return unreadable(request, name, "is invalid: " + e.getMessage());
    }
  }

  private static Unreadable unreadable(Request request, String name, String problem) {
    return new Unreadable(
        Response.text(
            400,
            request.nameOf(name)
                + " "
                + problem
                + "; read the key again and send the "
                + request.nameOf(CONTEXT)
                + " of that answer, or leave it out\n"));
  }
}
