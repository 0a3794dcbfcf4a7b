package io.gramme.api.datatypes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.gramme.core.causality.Siblings;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.StateAsValue;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Value;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The JSON document of a value with a convergent data type. */
public record DataTypeDocument(DataType type, DataValue value) {

  private static final JsonMapper MAPPER = new JsonMapper();
  private static final char REPLACEMENT = (char) 0xFFFD;

  /** The siblings for a client that reads ordinary values: their state is its document. */
  public static Siblings asValues(Siblings siblings) {
    return StateAsValue.of(
        siblings,
        value -> new DataTypeDocument(siblings.dataType().orElseThrow(), value).asValue());
  }

  private Value asValue() {
    try {
      return new Value("application/json", List.of(), Blob.wrap(MAPPER.writeValueAsBytes(tree())));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("cannot write the document as JSON", e);
    }
  }

  /** The document as a new map, to which the caller may add. */
  public Map<String, Object> tree() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("type", type.text());
    document.put("value", tree(value));
    return document;
  }

  private static Object tree(DataValue value) {
    if (value instanceof DataValue.Number number) return number.value();
    if (value instanceof DataValue.Elements set)
      return set.values().stream().map(DataTypeDocument::text).toList();
    if (value instanceof DataValue.Text register) return text(register.value());
    if (value instanceof DataValue.Flag flag) return flag.value();
    Map<String, Object> fields = new LinkedHashMap<>();
    ((DataValue.Fields) value)
        .values()
        .forEach((field, content) -> fields.put(text(field.text()), tree(content)));
    return fields;
  }

  /**
   * A byte that is no UTF-8 becomes U+FFFD and its two hexadecimal digits. With U+FFFD alone, one
   * field of a map would hide another.
   */
  private static String text(Blob bytes) {
    String plain = bytes.text();
    if (plain.indexOf(REPLACEMENT) < 0) return plain;
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes.bytes());
    CharBuffer out = CharBuffer.allocate(3 * bytes.size());
    while (decoder.decode(in, out, true).isError())
      out.put(REPLACEMENT).put(HexFormat.of().toHexDigits(in.get()));
    return out.flip().toString();
  }
}
