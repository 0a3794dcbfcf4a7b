package io.gramme.cli.copy.input;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.CharMatcher;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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

  private static final String NO_OBJECT = "a record must be a JSON object, such as {\"id\":1}";
  private static final int HEAD_CHARACTERS = 1 << 18;
  private static final CharMatcher LINE_END = CharMatcher.anyOf("\r\n");
  private static final CharMatcher INDENT = CharMatcher.anyOf(" \t");
  private static final CharMatcher SPACE = INDENT.or(LINE_END);
  private static final char MARK = DecodedText.BYTE_ORDER_MARK.charAt(0);

  /** A character of the file, and its line. */
  private record Place(long offset, long line) {}

  private final InputFile file;
  private final RetainedText text;
  private final Optional<SelectedArray> array;
  private final boolean keepsElements;
  private final JsonFactory parsers;
  private RecordParser parser;
  private Place parserStart;

  /** The end of the latest record; empty inside an array, where no new parser can begin. */
  private Optional<Place> boundary;

  private Optional<Boolean> isJsonLines = Optional.empty();
  private long line;

  /** For a reader that makes trees. */
  public JsonObjects(InputFile file) {
    this(file, Optional.empty(), true);
  }

  /**
   * For a reader of rows.
   *
   * @param path the place of the array with the objects inside each document
   */
  JsonObjects(InputFile file, Optional<String> path) {
    this(file, path, false);
  }

  private JsonObjects(InputFile file, Optional<String> path, boolean keepsElements) {
    this.keepsElements = keepsElements;
    this.parsers = parsers(file.limits());
    this.file = file;
    this.text = new RetainedText(file);
    this.array = path.map(it -> new SelectedArray(file, it));
    try {
      startAt(new Place(0, 1));
    } catch (IOException e) {
      throw file.unreadable(e);
    }
  }

  /** They read beyond {@link InputLimits#LEVELS}, to find the end of a record that is too deep. */
  private static JsonFactory parsers(InputLimits limits) {
    StreamReadConstraints constraints =
        StreamReadConstraints.builder()
            .maxNestingDepth(100 * InputLimits.LEVELS)
            .maxStringLength(limits.textCharacters())
            .build();
    JsonFactory parsers = MAPPER.getFactory().rebuild().streamReadConstraints(constraints).build();
    return parsers.setCodec(MAPPER);
  }

  private void startAt(Place place) throws IOException {
    text.seek(place.offset());
    text.begin(place.offset());
    parser = new RecordParser(parsers.createParser(text), file.limits(), keepsElements);
    parserStart = place;
    boundary = Optional.of(place);
  }

  /**
   * Reads the next object; empty at the end of the file.
   *
   * @param onExcess makes the result for an object above a limit from its cause
   * @throws InvalidFileException if the text is not JSON, or has another value than an object
   */
  public <T> Optional<T> next(ObjectReader<T> reader, Function<String, T> onExcess) {
    return next(reader, onExcess, false);
  }

  /**
   * The same for a reader that can continue after an invalid line of JSON Lines.
   *
   * @param onRejected makes the result for an object that cannot be read from its cause
   */
  <T> Optional<T> next(
      ObjectReader<T> reader, Function<String, T> onRejected, boolean skipsBadLines) {
    try {
      while (true) {
        try {
          if (!findsObject()) return Optional.empty();
          T object = read(reader, onRejected);
          endObject();
          return Optional.of(object);
        } catch (JsonProcessingException e) {
          Optional<String> excess = JsonErrors.excess(e);
          if (excess.isEmpty() && skipsMark()) continue;
          String cause = excess.orElseGet(() -> causeInLine(e));
          if (!(skipsBadLines || excess.isPresent()) || !skipsLine()) throw invalid(e);
          return Optional.of(onRejected.apply(cause));
        }
      }
    } catch (ExcessException e) {
      throw invalid(e);
    } catch (IOException e) {
      throw file.unreadable(e);
    }
  }

  private <T> T read(ObjectReader<T> reader, Function<String, T> onExcess) throws IOException {
    try {
      return reader.read(parser);
    } catch (ExcessException e) {
      if (!e.canReadOn()) throw e;
      parser.skipRecord();
      return onExcess.apply(e.getOriginalMessage());
    }
  }

  private String causeInLine(JsonProcessingException failure) {
    boolean endsEarly =
        isCut(failure)
            || line > 0 && lineOf(parser.currentLocation()) > line
            || failure.getOriginalMessage().matches("(?s).*CTRL-CHAR, code 1[03]\\).*");
    return endsEarly
        ? "the line ends inside its object. It is cut"
        : "invalid JSON: " + JsonErrors.cause(failure);
  }

  private boolean findsObject() throws IOException {
    line = 0;
    while (parser.nextToken() != null) {
      if (array.isPresent() ? array.get().hasElementAt(parser) : !isAtOuterBracket()) {
        line = lineOf(parser.currentTokenLocation());
        if (!parser.hasToken(JsonToken.START_OBJECT))
          throw new JsonParseException(parser, NO_OBJECT);
        text.begin(boundary.map(Place::offset).orElse(offset()));
        parser.beginRecord();
        return true;
      }
      if (parser.currentToken().isStructEnd()) passEnd();
      else if (array.isPresent()) boundary = Optional.empty();
    }
    array.ifPresent(SelectedArray::requireFound);
    return false;
  }

  private boolean isAtOuterBracket() {
    return parser.hasToken(JsonToken.END_ARRAY)
        || parser.hasToken(JsonToken.START_ARRAY)
            && parser.getParsingContext().getParent().inRoot();
  }

  /** Text behind an object shows that a stray brace has ended it too early. */
  private void endObject() throws IOException {
    boolean isOutermost = parser.getParsingContext().inRoot();
    int next = isOutermost ? text.charAt(text.behind(INDENT, offset() + 1)) : -1;
    if (next >= 0 && next != MARK && "\r\n{[".indexOf(next) < 0)
      throw new JsonParseException(parser, "'" + (char) next + "' follows the object");
    boolean isLine = isOutermost && lineOf(parser.currentTokenLocation()) == line;
    isJsonLines = Optional.of(isLine && isJsonLines.orElse(true));
    passEnd();
  }

  private void passEnd() {
    Place end = new Place(offset() + 1, lineOf(parser.currentTokenLocation()));
    boundary = parser.getParsingContext().inRoot() ? Optional.of(end) : Optional.empty();
    text.begin(end.offset());
  }

  /** Each of several joined files can begin with a byte order mark. */
  private boolean skipsMark() throws IOException {
    if (boundary.isEmpty()) return false;
    Place next = behind(SPACE, boundary.get());
    if (text.charAt(next.offset()) != MARK) return false;
    startAt(new Place(next.offset() + 1, next.line()));
    return true;
  }

  /** An indented line can be a part of the invalid object, and so is no place to continue. */
  private boolean skipsLine() throws IOException {
    if (boundary.isEmpty() || array.isPresent()) return false;
    if (isJsonLines.isEmpty()) isJsonLines = Optional.of(beginsLikeJsonLines());
    if (!isJsonLines.get()) return false;
    Place bad = behind(SPACE, boundary.get());
    Place next =
        behind(SPACE, new Place(text.discard(LINE_END.negate(), bad.offset()), bad.line()));
    if (text.charAt(next.offset()) >= 0 && INDENT.matches((char) text.charAt(next.offset() - 1)))
      return false;
    line = bad.line();
    startAt(next);
    return true;
  }

  private boolean beginsLikeJsonLines() {
    List<String> lines =
        file.head(HEAD_CHARACTERS)
            .lines()
            .filter(it -> !it.isBlank())
            .map(String::stripTrailing)
            .toList();
    long whole = lines.stream().filter(it -> it.startsWith("{") && it.endsWith("}")).count();
    return whole > 0 && 2 * whole >= lines.size() && !lines.get(0).endsWith("[");
  }

  private Place behind(CharMatcher skipped, Place from) throws IOException {
    long to = text.behind(skipped, from.offset());
    return new Place(to, from.line() + LineCount.breaksIn(text.between(from.offset(), to)));
  }

  private long lineOf(JsonLocation location) {
    return parserStart.line() - 1 + location.getLineNr();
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
    return parserStart.offset() + parser.currentTokenLocation().getCharOffset();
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
    long at = lineOf(parser.currentLocation());
    Optional<String> excess = JsonErrors.excess(failure);
    if (excess.isPresent())
      return new InvalidFileException(
          file,
          line > 0 ? line : at,
          excess.get() + ". For rows inside a document, add --rows PATH.");
    if (failure.getOriginalMessage().equals(NO_OBJECT))
      return new InvalidFileException(file, line, NO_OBJECT + ". For CSV, add --format csv.");
    if (isCut(failure))
      return new InvalidFileException(
          file, line > 0 ? line : at, "the file ends inside an object or array. It is cut.");
    String begin = line > 0 && line < at ? ", in the object that begins in line " + line : "";
    return new InvalidFileException(
        file, at, "invalid JSON" + begin + ": " + JsonErrors.cause(failure));
  }

  private static boolean isCut(JsonProcessingException failure) {
    return failure instanceof JsonEOFException
        || failure.getOriginalMessage().contains("end-of-input");
  }
}
