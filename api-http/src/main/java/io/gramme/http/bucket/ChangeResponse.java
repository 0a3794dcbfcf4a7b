package io.gramme.http.bucket;

import io.gramme.api.buckets.PropertyOutcome;
import io.gramme.core.model.Excerpt;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Warnings;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts the outcome of a change of properties into a response. */
public record ChangeResponse(PropertyOutcome outcome) {

  /** Riak's clients need the status 204, so a header has the warnings. */
  public Response response() {
    if (outcome instanceof PropertyOutcome.Stored stored)
      return new Warnings(stored.warnings()).addedTo(Response.noContent(Response.JSON));
    return outcome instanceof PropertyOutcome.Invalid invalid
        ? response(invalid)
        : response((PropertyOutcome.NotStored) outcome);
  }

  /** It has Riak's code for each property, and the accepted values in the field {@code error}. */
  private static Response response(PropertyOutcome.Invalid invalid) {
    Map<String, Object> document = new LinkedHashMap<>();
    invalid.shown().forEach(it -> document.put(new Excerpt(it.property()).toString(), it.code()));
    document.putIfAbsent("error", invalid.sentence());
    return Response.json(400, document);
  }

  private static Response response(PropertyOutcome.NotStored notStored) {
    String text = notStored.sentence() + "\n";
    return switch (notStored.reason()) {
      case CONFLICT -> Response.text(409, text);
      case TOO_LARGE -> Response.text(413, text);
      case NO_EFFECT, NOT_ENCODABLE -> Response.text(400, text);
      case DISK_FULL -> Response.text(507, text);
      case UNCONFIRMED -> Response.text(503, text).with("Retry-After", "1");
    };
  }
}
