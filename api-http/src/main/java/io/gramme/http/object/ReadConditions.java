package io.gramme.http.object;

import io.gramme.core.model.Blob;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.GzipEncoding;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.HttpDate;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.Conditions.Field;
import java.util.List;
import java.util.Optional;

/**
 * The conditions of a read (RFC 9110, section 13), in their order of precedence.
 *
 * @param conditions the conditions of {@code request}
 */
record ReadConditions(Request request, Conditions conditions) {

  /** The response {@code full} if the conditions hold. Otherwise 304, 400 or 412. */
  Response applyTo(Response full) {
    List<String> tags = tags(full);
    Optional<HttpDate> modified = full.header("Last-Modified").flatMap(HttpDate::parse);
    if (conditions.has(Field.IF_MATCH)) {
      if (!conditions.tags(Field.IF_MATCH).isValid())
        return Response.text(400, Field.IF_MATCH + " must be " + WriteConditions.TAGS + "\n");
      if (!conditions.tags(Field.IF_MATCH).hasStrongly(tags)) return failed(Field.IF_MATCH);
    } else if (conditions.date(Field.IF_UNMODIFIED_SINCE).isPresent()
        && !isUnmodifiedSince(Field.IF_UNMODIFIED_SINCE, modified)) {
      return failed(Field.IF_UNMODIFIED_SINCE);
    }
    if (conditions.has(Field.IF_NONE_MATCH)) return unlessMatching(full);
    return isUnmodifiedSince(Field.IF_MODIFIED_SINCE, modified)
        ? unchanged(full, tags.get(0))
        : full;
  }

  /** The response {@code full}, or 304 if {@code If-None-Match} has its tag. */
  Response unlessMatching(Response full) {
    Optional<String> known = conditions.tags(Field.IF_NONE_MATCH).findWeakly(tags(full));
    return known.map(tag -> unchanged(full, tag)).orElse(full);
  }

  /**
   * The tags of both forms of a response, plain and compressed. The form that the client would
   * receive is first.
   */
  private List<String> tags(Response full) {
    String plain = full.header("ETag").orElse("").replace("\"", "");
    String compressed = GzipEncoding.gzipTagOf(plain);
    return new GzipEncoding(request).isFor(full)
        ? List.of(compressed, plain)
        : List.of(plain, compressed);
  }

  /** Whether the header contains a date, and the value was not modified after it. */
  private boolean isUnmodifiedSince(Field field, Optional<HttpDate> modified) {
    return conditions
        .date(field)
        .filter(date -> modified.filter(it -> it.compareTo(date) <= 0).isPresent())
        .isPresent();
  }

  private static Response failed(Field field) {
    return Response.text(412, field + " does not hold\n").because(ErrorReason.CHANGED);
  }

  /**
   * The response 304 with a tag from the request, because a cache looks up its entry by that tag.
   */
  private static Response unchanged(Response full, String tag) {
    List<Header> headers =
        full.headers().stream()
            .filter(header -> header.isNamed("Vary") || header.isNamed(ParsedWrite.CONTEXT))
            .toList();
    return new Response(304, full.contentType(), headers, Blob.EMPTY).with("ETag", '"' + tag + '"');
  }
}
