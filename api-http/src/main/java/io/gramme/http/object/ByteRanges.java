package io.gramme.http.object;

import io.gramme.core.causality.Tag;
import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Body;
import io.gramme.http.exchange.EntityTags;
import io.gramme.http.exchange.GzipEncoding;
import io.gramme.http.exchange.HttpDate;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Status;
import io.gramme.http.object.Conditions.Field;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The byte ranges of a value that a client requests (RFC 9110, section 14). They refer to the
 * stored, uncompressed bytes.
 *
 * @param parts the ranges inside the value, in the order of the request
 */
record ByteRanges(List<ByteRange> parts) {

  /**
   * One range.
   *
   * @param first the offset of the first byte
   * @param last the offset of the last byte
   */
  record ByteRange(int first, int last) {

    int size() {
      return last - first + 1;
    }

    String contentRange(int size) {
      return "bytes " + first + "-" + last + "/" + size;
    }
  }

  private static final String UNIT = "bytes=";
  private static final Pattern RANGE = Pattern.compile("([0-9]*)-([0-9]*)");
  private static final int MAX_PARTS = 32;
  private static final int MAX_DIGITS = 18;

  /**
   * The requested ranges of {@code full}, or {@code full} itself. A server may ignore the header.
   * It does so if the header is invalid, or if all ranges together are longer than the value.
   *
   * @param conditions the conditions of {@code request}
   */
  static Response apply(Request request, Conditions conditions, Response full) {
    boolean isApplicable =
        conditions.has(Field.RANGE)
            && request.method().equals("GET")
            && full.status() == Status.OK
            && isSameValue(conditions, full)
            && !new GzipEncoding(request).rejectsPlain();
    if (!isApplicable) return full;
    int size = full.body().size();
    Optional<ByteRanges> ranges = parse(conditions.text(Field.RANGE), size);
    if (ranges.isEmpty()) return full;
    List<ByteRange> parts = ranges.get().parts;
    if (parts.isEmpty()) return unsatisfiable(full, size);
    if (parts.size() == 1) return single(full, parts.get(0));
    long bytes = parts.stream().mapToLong(ByteRange::size).sum();
    return bytes > size ? full : ranges.get().multipart(full);
  }

  /** Whether the value is still the one of which the client already has a part. */
  private static boolean isSameValue(Conditions conditions, Response full) {
    if (!conditions.has(Field.IF_RANGE)) return true;
    EntityTags tags = conditions.tags(Field.IF_RANGE);
    String tag = full.header("ETag").orElse("").replace("\"", "");
    if (!tags.tags().isEmpty()) return !tags.isAny() && tags.hasStrongly(List.of(tag));
    Optional<HttpDate> date = conditions.date(Field.IF_RANGE);
    return date.isPresent() && date.equals(full.header("Last-Modified").flatMap(HttpDate::parse));
  }

  /**
   * Parses a Range header.
   *
   * @param size the size of the value
   * @return empty if the server must ignore the header
   */
  static Optional<ByteRanges> parse(String header, int size) {
    String text = header.strip();
    if (!text.regionMatches(true, 0, UNIT, 0, UNIT.length())) return Optional.empty();
    List<ByteRange> parts = new ArrayList<>();
    int count = 0;
    for (String range : text.substring(UNIT.length()).split(",", -1)) {
      if (range.isBlank()) continue;
      Matcher matcher = RANGE.matcher(range.strip());
      if (++count > MAX_PARTS || !matcher.matches() || range.strip().equals("-"))
        return Optional.empty();
      String from = matcher.group(1);
      String to = matcher.group(2);
      if (!from.isEmpty() && !to.isEmpty() && number(from) > number(to)) return Optional.empty();
      // An empty value has no valid suffix range, so the server ignores the header.
      if (from.isEmpty() && size == 0 && number(to) > 0) return Optional.empty();
      part(from, to, size).ifPresent(parts::add);
    }
    return count == 0 ? Optional.empty() : Optional.of(new ByteRanges(parts));
  }

  private static Optional<ByteRange> part(String from, String to, int size) {
    long first = from.isEmpty() ? Math.max(0, size - number(to)) : number(from);
    long last = from.isEmpty() || to.isEmpty() ? size - 1L : Math.min(size - 1L, number(to));
    return first > last ? Optional.empty() : Optional.of(new ByteRange((int) first, (int) last));
  }

  private static long number(String digits) {
    return digits.length() > MAX_DIGITS ? Long.MAX_VALUE : Long.parseLong(digits);
  }

  private static Response unsatisfiable(Response full, int size) {
    Response problem =
        Response.text(416, "Range is outside of the value, which has " + size + " bytes\n")
            .with("Content-Range", "bytes */" + size);
    return full.header("Vary").map(vary -> problem.with("Vary", vary)).orElse(problem);
  }

  private static Response single(Response full, ByteRange part) {
    byte[] bytes = new byte[part.size()];
    System.arraycopy(full.body().bytes(), part.first, bytes, 0, bytes.length);
    return partial(full)
        .with("Content-Range", part.contentRange(full.body().size()))
        .withBody(Body.of(Blob.wrap(bytes)));
  }

  private Response multipart(Response full) {
    String boundary = Tag.random().text();
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (ByteRange part : parts) {
      String head =
          String.join(
              "\r\n",
              "\r\n--" + boundary,
              "Content-Type: " + full.contentType(),
              "Content-Range: " + part.contentRange(full.body().size()),
              "\r\n");
      body.writeBytes(head.getBytes(StandardCharsets.UTF_8));
      body.write(full.body().bytes(), part.first, part.size());
    }
    body.writeBytes(("\r\n--" + boundary + "--\r\n").getBytes(StandardCharsets.UTF_8));
    Response partial = partial(full);
    return new Response(
        206,
        "multipart/byteranges; boundary=" + boundary,
        partial.headers(),
        Blob.wrap(body.toByteArray()));
  }

  private static Response partial(Response full) {
    return full.withStatus(206).with("Accept-Ranges", "bytes");
  }
}
