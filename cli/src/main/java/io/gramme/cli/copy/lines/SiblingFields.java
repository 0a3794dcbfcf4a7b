package io.gramme.cli.copy.lines;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.google.common.base.Utf8;
import com.google.common.collect.Sets;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.copy.records.Content.Sibling;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The fields of one sibling in a line. */
final class SiblingFields {

  static final String VALUE = "value";

  private static final String VALUE_ENCODING = "value_encoding";
  private static final String LAST_MODIFIED = "last_modified";
  static final String EXPIRES_AT = "expires_at";
  private static final String DELETED = "deleted";
  private static final String JSON = "json";
  private static final String TEXT = "text";
  private static final String BASE64 = "base64";

  /** HTTP's document has a {@code vtag}, which has no meaning in another ring. */
  private static final Set<String> OF_TOMBSTONE = Set.of("vtag", LAST_MODIFIED, DELETED);

  /** An import also accepts the flag with which HTTP shows that it has omitted entries. */
  private static final Set<String> OF_VALUE =
      Sets.union(
              Sets.union(OF_TOMBSTONE, MetadataFields.NAMES),
              Set.of(EXPIRES_AT, VALUE_ENCODING, VALUE, "omits_entries"))
          .immutableCopy();

  /** Other programs must read the line too, and jq ends at a depth of 256. */
  private static final int MAX_DEPTH = 100;

  private static final Pattern JSON_TYPE = Pattern.compile("(?is)[^;]*[/+]json\\s*(;.*)?");

  private SiblingFields() {}

  static void write(Sibling sibling, ObjectNode fields, TextCode code) {
    sibling
        .time()
        .map(time -> Instant.EPOCH.plus(time.micros(), ChronoUnit.MICROS))
        .ifPresent(time -> fields.put(LAST_MODIFIED, time.toString()));
    if (!(sibling.payload() instanceof Value value)) {
      fields.put(DELETED, true);
      return;
    }
    MetadataFields.write(value, fields, code);
    writeExpiry(value.expiry(), fields);
    writeData(value, fields);
  }

  static void writeExpiry(Expiry expiry, ObjectNode fields) {
    if (expiry instanceof Expiry.At at)
      fields.put(EXPIRES_AT, Instant.ofEpochMilli(at.millis()).toString());
  }

  static Expiry readExpiry(Part fields) {
    return fields.has(EXPIRES_AT)
        ? new Expiry.At(TimeUnit.MICROSECONDS.toMillis(micros(fields.get(EXPIRES_AT))))
        : Expiry.NEVER;
  }

  private static void writeData(Value value, ObjectNode fields) {
    byte[] bytes = value.data().bytes();
    Optional<String> text = Optional.of(value.data()).filter(data -> isText(bytes)).map(Blob::text);
    if (text.isEmpty())
      fields.put(VALUE_ENCODING, BASE64).put(VALUE, Base64.getEncoder().encodeToString(bytes));
    else if (JSON_TYPE.matcher(value.contentType()).matches() && isEmbeddable(text.get()))
      fields.put(VALUE_ENCODING, JSON).putRawValue(VALUE, new RawValue(text.get()));
    else fields.put(VALUE_ENCODING, TEXT).put(VALUE, text.get());
  }

  /** Whether the bytes are UTF-8 without control characters, apart from tabs and line ends. */
  private static boolean isText(byte[] bytes) {
    for (byte b : bytes) if (b >= 0 && b < ' ' && b != '\t' && b != '\r' && b != '\n') return false;
    return Utf8.isWellFormed(bytes);
  }

  /** Whether the text is one object or array on one line, without spaces around it. */
  private static boolean isEmbeddable(String text) {
    if (!text.startsWith("{") && !text.startsWith("[")) return false;
    if (!text.endsWith("}") && !text.endsWith("]")) return false;
    if (text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0) return false;
    try (JsonParser parser = JsonObjects.MAPPER.createParser(text)) {
      int depth = 0;
      do {
        JsonToken token = parser.nextToken();
        if (token.isStructStart()) depth++;
        if (token.isStructEnd()) depth--;
      } while (depth > 0 && depth <= MAX_DEPTH);
      return depth == 0 && parser.nextToken() == null;
    } catch (IOException invalid) {
      return false;
    }
  }

  /** Reads a sibling whose value is a {@link POJONode} with its text, unless it is a string. */
  static Sibling read(Part fields) {
    Optional<HybridTime> time =
        fields.has(LAST_MODIFIED)
            ? Optional.of(HybridTime.ofMicros(micros(fields.get(LAST_MODIFIED))))
            : Optional.empty();
    if (fields.get(DELETED).isTrue()) {
      fields.withOnly(OF_TOMBSTONE);
      return new Sibling(new Tombstone(), time);
    }
    Value value = readValue(fields.withOnly(OF_VALUE));
    return new Sibling(value.expiring(readExpiry(fields)), time);
  }

  private static Value readValue(Part fields) {
    Part value = fields.get(VALUE);
    JsonNode node = value.node();
    value.require(!node.isMissingNode(), "present");
    Part encoding = fields.get(VALUE_ENCODING);
    return switch (fields.has(VALUE_ENCODING) ? encoding.text() : node.isTextual() ? TEXT : JSON) {
      case TEXT -> MetadataFields.read(fields, JsonObjects.bytesOf(value.text()), "text/plain");
      case BASE64 -> MetadataFields.read(fields, value.base64(), "application/octet-stream");
      case JSON -> {
        String json = node instanceof POJONode raw ? (String) raw.getPojo() : node.toString();
        yield MetadataFields.read(fields, JsonObjects.bytesOf(json), "application/json");
      }
      default -> throw encoding.invalid("json, text or base64");
    };
  }

  /** Reads ISO 8601, or the date of HTTP. */
  private static long micros(Part time) {
    String text = time.text();
    try {
      Instant instant =
          text.contains(",")
              ? OffsetDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant()
              : Instant.parse(text);
      time.require(!instant.isBefore(Instant.EPOCH), "a time after 1970");
      return Math.addExact(
          TimeUnit.SECONDS.toMicros(instant.getEpochSecond()),
          TimeUnit.NANOSECONDS.toMicros(instant.getNano()));
    } catch (DateTimeException | ArithmeticException e) {
      throw time.invalid("a time with its zone, such as 2030-01-31T08:00:00Z");
    }
  }
}
