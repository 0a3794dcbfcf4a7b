package io.gramme.cli.input;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.gramme.model.Blob;
import io.gramme.model.Excerpt;
import io.gramme.model.PrintableText;
import java.io.IOException;
import java.util.Optional;

/**
 * One pass over the objects of a file: one on each line, each on several lines, or in an array. The
 * text of an object or of a part is available as the file has it.
 */
public final class JsonObjects {

  /** Creates parsers that reject an object with a name twice, whose meaning is not defined. */
  public static final JsonMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
                  .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
                  .build())
          .build();

  /** Reads an object from its first token to its last. */
  public interface ObjectReader<T> {
    T read(JsonParser parser) throws IOException;
  }

  private final InputFile file;
  private final RetainedText text;
  private final NameCheckingParser parser;
  private long line;

  public JsonObjects(InputFile file) {
    this.file = file;
    this.text = new RetainedText(file);
    try {
      this.parser = new NameCheckingParser(MAPPER.createParser(text));
    } catch (IOException e) {
      throw file.unreadable(e);
    }
  }

  /**
   * Reads the next object; empty at the end of the file.
   *
   * @throws InvalidFileException if the text is not JSON, or has another value than an object
   */
  public <T> Optional<T> next(ObjectReader<T> reader) {
    try {
      return findsObject() ? Optional.of(reader.read(parser)) : Optional.empty();
    } catch (JsonProcessingException e) {
      throw invalid(e);
    } catch (IOException e) {
      throw file.unreadable(e);
    }
  }

  private boolean findsObject() throws IOException {
    line = 0;
    JsonToken token = parser.nextToken();
    while (token == JsonToken.END_ARRAY
        || token == JsonToken.START_ARRAY && parser.getParsingContext().getParent().inRoot())
      token = parser.nextToken();
    if (token == null) return false;
    line = parser.currentTokenLocation().getLineNr();
    if (token != JsonToken.START_OBJECT)
      throw new InvalidFileException(
          file,
          line,
          "a record must be a JSON object, such as {\"id\":1}. For CSV, add --format csv.");
    text.begin(offset(), line);
    return true;
  }

  /** The reason to reject the object that was read last, although it is valid JSON. */
  public Optional<String> ambiguity() {
    return parser
        .repeatedName()
        .map(name -> "an object has the field '%s' more than once".formatted(new Excerpt(name)));
  }

  /** The line in which the current object begins. */
  public long line() {
    return line;
  }

  /** The place of the parser's token in the file. */
  public long offset() {
    return parser.currentTokenLocation().getCharOffset();
  }

  /** The text from an {@link #offset} in this object to the parser's closing brace or bracket. */
  public String textFrom(long offset) {
    return text.between(offset, offset() + 1);
  }

  /**
   * The UTF-8 bytes of a string of JSON.
   *
   * @throws IllegalArgumentException for half of a surrogate pair, which JSON can escape
   */
  public static Blob bytesOf(String text) {
    Blob bytes = Blob.utf8(text);
    if (!bytes.text().equals(text))
      throw new IllegalArgumentException("'" + new Excerpt(text) + "' is not valid Unicode");
    return bytes;
  }

  private InvalidFileException invalid(JsonProcessingException failure) {
    long at = parser.currentLocation().getLineNr();
    boolean isCut =
        failure instanceof JsonEOFException
            || failure.getOriginalMessage().contains("end-of-input");
    if (isCut)
      return new InvalidFileException(
          file, line > 0 ? line : at, "the file ends inside an object or array. It is cut.");
    // The parser's advice names its own settings.
    String cause =
        failure.getOriginalMessage().replaceFirst("(?s)[:(]? *(enable `|\\(not rec|\\(for ).*", "");
    String begin = line > 0 && line < at ? ", in the object that begins in line " + line : "";
    return new InvalidFileException(
        file, at, "invalid JSON" + begin + ": " + PrintableText.of(cause));
  }
}
