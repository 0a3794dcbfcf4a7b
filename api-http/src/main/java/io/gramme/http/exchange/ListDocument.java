package io.gramme.http.exchange;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/**
 * A JSON object that has a long list. It is written while the list is read, so that memory holds
 * the elements once. Not thread-safe.
 */
public final class ListDocument {

  private final BodyWriter bytes = new BodyWriter();
  private final JsonGenerator json = Json.generator(bytes);

  /**
   * Starts the document.
   *
   * @param fields the fields before the list
   * @param name the name of the list
   */
  public ListDocument(Map<String, Object> fields, String name) {
    try {
      json.writeStartObject();
      for (Map.Entry<String, Object> field : fields.entrySet())
        json.writePOJOField(field.getKey(), field.getValue());
      json.writeArrayFieldStart(name);
    } catch (IOException e) {
      throw notWritten(e);
    }
  }

  /** Adds texts, or maps of texts, to the list. */
  public void add(Iterable<?> elements) {
    try {
      for (Object element : elements) write(element);
      json.flush();
    } catch (IOException e) {
      throw notWritten(e);
    }
  }

  private void write(Object element) throws IOException {
    if (element instanceof Map<?, ?> fields) {
      json.writeStartObject();
      writeFields(fields);
      json.writeEndObject();
    } else json.writeString((String) element);
  }

  private void writeFields(Map<?, ?> texts) throws IOException {
    for (Map.Entry<?, ?> field : texts.entrySet())
      json.writeStringField((String) field.getKey(), (String) field.getValue());
  }

  /** The number of bytes so far. */
  public long size() {
    return bytes.size();
  }

  /**
   * Ends the list and the document.
   *
   * @param fields the fields after the list
   */
  public Body end(Map<String, String> fields) {
    try {
      json.writeEndArray();
      writeFields(fields);
      json.writeEndObject();
      json.close();
    } catch (IOException e) {
      throw notWritten(e);
    }
    return bytes.body();
  }

  private static UncheckedIOException notWritten(IOException e) {
    return new UncheckedIOException("cannot write the document as JSON", e);
  }
}
