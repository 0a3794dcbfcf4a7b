package io.gramme.cli.copy.input;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.gramme.core.model.Excerpt;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Set;
import java.util.regex.Pattern;

/** The forms in which other stores wrap values with their types. Numbers keep their digits. */
public enum TypedJson {
  DYNAMODB,
  MONGODB;

  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?");
  private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

  /** Converts the value that begins at the parser's token. */
  private interface Conversion {
    void copy(JsonParser in, JsonGenerator out) throws IOException;
  }

  /**
   * The plain form of a valid JSON object.
   *
   * @throws IllegalArgumentException if the object does not have this form
   */
  String unwrap(String object) throws IOException {
    Conversion values = this == MONGODB ? TypedJson::extended : TypedJson::attribute;
    StringWriter plain = new StringWriter();
    try (JsonParser in = JsonObjects.MAPPER.createParser(object);
        JsonGenerator out = JsonObjects.MAPPER.createGenerator(plain)) {
      in.nextToken();
      if (this == DYNAMODB && hasEnvelope(object)) in.nextValue();
      object(in, out, values);
    }
    return escapeHalfPairs(plain.toString());
  }

  /** UTF-8 has no bytes for half of a surrogate pair. */
  private static String escapeHalfPairs(String json) {
    StringBuilder text = new StringBuilder();
    json.codePoints()
        .forEach(c -> {
          if (Character.getType(c) == Character.SURROGATE)
            text.append("\\u").append(Integer.toHexString(c));
          else text.appendCodePoint(c);
        });
    return text.toString();
  }

  /** An export to S3 has each row in the only field {@code Item}. */
  private static boolean hasEnvelope(String object) throws IOException {
    try (JsonParser in = JsonObjects.MAPPER.createParser(object)) {
      in.nextToken();
      return "Item".equals(in.nextFieldName())
          && in.nextToken() == JsonToken.START_OBJECT
          && in.skipChildren().nextToken() == JsonToken.END_OBJECT;
    }
  }

  private static void attribute(JsonParser in, JsonGenerator out) throws IOException {
    require(in.hasToken(JsonToken.START_OBJECT) && in.nextToken() == JsonToken.FIELD_NAME, in);
    String type = in.currentName();
    in.nextToken();
    switch (type) {
      case "S", "B", "BOOL" -> scalar(in, out);
      case "N" -> number(in, out);
      case "NULL" -> {
        require(in.hasToken(JsonToken.VALUE_TRUE), in);
        out.writeNull();
      }
      case "SS", "BS" -> array(in, out, TypedJson::scalar);
      case "NS" -> array(in, out, TypedJson::number);
      case "L" -> array(in, out, TypedJson::attribute);
      case "M" -> object(in, out, TypedJson::attribute);
      default -> throw invalid(in);
    }
    require(in.nextToken() == JsonToken.END_OBJECT, in);
  }

  private static void extended(JsonParser in, JsonGenerator out) throws IOException {
    if (in.hasToken(JsonToken.START_ARRAY)) array(in, out, TypedJson::extended);
    else if (!in.hasToken(JsonToken.START_OBJECT)) scalar(in, out);
    else
      switch (in.nextToken() == JsonToken.FIELD_NAME ? in.currentName() : "") {
        case "$oid", "$symbol", "$uuid" -> onlyField(in, out, TypedJson::scalar);
        case "$numberInt", "$numberLong", "$numberDouble", "$numberDecimal" ->
            onlyField(in, out, TypedJson::number);
        case "$date" -> onlyField(in, out, TypedJson::date);
        default -> fields(in, out, TypedJson::extended);
      }
  }

  private static void onlyField(JsonParser in, JsonGenerator out, Conversion value)
      throws IOException {
    in.nextToken();
    value.copy(in, out);
    require(in.nextToken() == JsonToken.END_OBJECT, in);
  }

  private static void date(JsonParser in, JsonGenerator out) throws IOException {
    if (in.hasToken(JsonToken.VALUE_STRING)) scalar(in, out);
    else if (!in.hasToken(JsonToken.START_OBJECT)) millis(in, out);
    else {
      require("$numberLong".equals(in.nextFieldName()), in);
      onlyField(in, out, TypedJson::millis);
    }
  }

  private static void millis(JsonParser in, JsonGenerator out) throws IOException {
    try {
      out.writeString(Instant.ofEpochMilli(Long.parseLong(in.getText())).toString());
    } catch (NumberFormatException e) {
      throw invalid(in);
    }
  }

  private static void object(JsonParser in, JsonGenerator out, Conversion values)
      throws IOException {
    require(in.hasToken(JsonToken.START_OBJECT), in);
    in.nextToken();
    fields(in, out, values);
  }

  private static void fields(JsonParser in, JsonGenerator out, Conversion values)
      throws IOException {
    out.writeStartObject();
    for (; in.hasToken(JsonToken.FIELD_NAME); in.nextToken()) {
      out.writeFieldName(in.currentName());
      in.nextToken();
      values.copy(in, out);
    }
    out.writeEndObject();
  }

  private static void array(JsonParser in, JsonGenerator out, Conversion elements)
      throws IOException {
    require(in.hasToken(JsonToken.START_ARRAY), in);
    out.writeStartArray();
    while (in.nextToken() != JsonToken.END_ARRAY) elements.copy(in, out);
    out.writeEndArray();
  }

  private static void scalar(JsonParser in, JsonGenerator out) throws IOException {
    require(in.currentToken().isScalarValue(), in);
    if (in.currentToken().isNumeric()) out.writeNumber(in.getText());
    else out.copyCurrentEvent(in);
  }

  private static void number(JsonParser in, JsonGenerator out) throws IOException {
    String text = in.getText();
    try {
      if (NOT_FINITE.contains(text)) out.writeString(text);
      else out.writeNumber(NUMBER.matcher(text).matches() ? text : new BigDecimal(text).toString());
    } catch (NumberFormatException e) {
      throw invalid(in);
    }
  }

  private static void require(boolean isValid, JsonParser in) {
    if (!isValid) throw invalid(in);
  }

  private static IllegalArgumentException invalid(JsonParser in) {
    String path = in.getParsingContext().pathAsPointer().toString().substring(1).replace('/', '.');
    return new IllegalArgumentException(
        "the field '%s' does not have the form that --unwrap names".formatted(new Excerpt(path))
            + (in.hasToken(JsonToken.START_ARRAY)
                ? ". If it has the rows, add --rows " + new Excerpt(path)
                : ""));
  }
}
