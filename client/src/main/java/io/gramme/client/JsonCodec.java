package io.gramme.client;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.List;

/**
 * JSON by Jackson. Rejects the document {@code null}, because it is not a value, and bytes that are
 * not UTF-8, some of which Jackson would read as other characters.
 */
record JsonCodec<T>(ObjectMapper mapper, JavaType type) implements Codec<T> {

  /**
   * The types that Jackson would write as numbers. Its switch for all of them would also change
   * {@link java.util.Date}, which stored documents have as a number.
   */
  private static final List<Class<?>> ISO_TYPES =
      List.of(
          Duration.class,
          Instant.class,
          LocalDate.class,
          LocalDateTime.class,
          LocalTime.class,
          OffsetDateTime.class,
          OffsetTime.class,
          YearMonth.class,
          ZonedDateTime.class);

  private static final ObjectMapper STANDARD = standard();

  /** Reads and writes documents without the settings of a program, and with exact numbers. */
  private static final ObjectMapper TREES =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  /** The codec with the client's own mapper. */
  static <T> JsonCodec<T> of(Type type) {
    return new JsonCodec<>(STANDARD, STANDARD.constructType(type));
  }

  private static ObjectMapper standard() {
    JsonMapper.Builder mapper =
        JsonMapper.builder()
            .addModules(new JavaTimeModule(), new Jdk8Module())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            // A time returns with its own offset and zone.
            .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
            .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
            // A whole number counts milliseconds, so that an Instant can replace a Date.
            .disable(DeserializationFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS);
    JsonFormat.Value text = JsonFormat.Value.forShape(JsonFormat.Shape.STRING);
    ISO_TYPES.forEach(type -> mapper.withConfigOverride(type, each -> each.setFormat(text)));
    return mapper.build();
  }

  @Override
  public String contentType() {
    return "application/json";
  }

  @Override
  public byte[] encode(T value) throws IOException {
    return mapper.writeValueAsBytes(value);
  }

  @Override
  public T decode(byte[] bytes) throws IOException {
    if (isReadAsUtf8(bytes)) requireUtf8(bytes);
    T value = mapper.readValue(bytes, type);
    if (value == null) throw new IOException("JSON null instead of a value of " + type);
    return value;
  }

  /**
   * Adds to an encoded value what the class lacks of the document that it replaces. The result
   * always decodes to that value: if a kept field would change it, as an alias can, none is kept.
   */
  byte[] keepingUnknown(byte[] stored, byte[] encoded) throws IOException {
    JsonNode document = tree(stored);
    JsonNode before = known(stored);
    if (document.equals(before)) return encoded;
    for (boolean addsDefaults : List.of(false, true)) {
      byte[] merged = bytes(new JsonChange(addsDefaults).apply(document, before, tree(encoded)));
      if (hasSameValue(merged, encoded)) return merged;
    }
    return encoded;
  }

  private boolean hasSameValue(byte[] one, byte[] other) {
    try {
      return known(one).equals(known(other));
    } catch (IOException e) {
      return false;
    }
  }

  /** What the class has of a document. */
  private JsonNode known(byte[] document) throws IOException {
    return tree(encode(decode(document)));
  }

  private JsonNode tree(byte[] document) throws IOException {
    try (JsonParser parser = mapper.getFactory().createParser(document)) {
      return TREES.readTree(parser);
    }
  }

  private byte[] bytes(JsonNode document) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator generator = mapper.getFactory().createGenerator(bytes)) {
      TREES.writeTree(generator, document);
    }
    return bytes.toByteArray();
  }

  /** A program's mapper can have a binary format. Jackson also detects UTF-16 and UTF-32. */
  private boolean isReadAsUtf8(byte[] bytes) {
    if (!JsonFactory.FORMAT_NAME_JSON.equals(mapper.getFactory().getFormatName())) return false;
    if (bytes.length < 2) return true;
    boolean hasWideMark = bytes[0] == (byte) 0xfe || bytes[0] == (byte) 0xff;
    return !hasWideMark && bytes[0] != 0 && bytes[1] != 0;
  }

  private static void requireUtf8(byte[] bytes) throws IOException {
    int ascii = 0;
    while (ascii < bytes.length && bytes[ascii] >= 0) ascii++;
    if (ascii == bytes.length) return;
    ByteBuffer rest = ByteBuffer.wrap(bytes, ascii, bytes.length - ascii);
    CharBuffer text = CharBuffer.allocate(rest.remaining());
    if (StandardCharsets.UTF_8.newDecoder().decode(rest, text, true).isError())
      throw new IOException("the JSON is not UTF-8, at byte " + (rest.position() + 1));
  }
}
