package io.gramme.cli.copy.lines;

import static io.gramme.cli.copy.lines.ExportLines.BUCKET;
import static io.gramme.cli.copy.lines.ExportLines.DATA_TYPE;
import static io.gramme.cli.copy.lines.ExportLines.ENCODED;
import static io.gramme.cli.copy.lines.ExportLines.END;
import static io.gramme.cli.copy.lines.ExportLines.FORMAT;
import static io.gramme.cli.copy.lines.ExportLines.KEY;
import static io.gramme.cli.copy.lines.ExportLines.KEYS;
import static io.gramme.cli.copy.lines.ExportLines.PROPS;
import static io.gramme.cli.copy.lines.ExportLines.SIBLINGS;
import static io.gramme.cli.copy.lines.ExportLines.STATE;
import static io.gramme.cli.copy.lines.ExportLines.TYPE;
import static io.gramme.cli.copy.lines.ExportLines.VALUE;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.gramme.cli.copy.importing.Item;
import io.gramme.cli.copy.input.InputFile;
import io.gramme.cli.copy.input.InvalidFileException;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.copy.records.Content;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.datatypes.HyperLogLog;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One pass over the lines of an export. A file from another program needs no first and last line.
 * Several exports can follow each other.
 */
public final class ExportReader {

  private static final Set<String> OF_PROPERTIES = Set.of(TYPE, BUCKET, PROPS, ENCODED);
  private static final Set<String> OF_VALUES = Set.of(TYPE, BUCKET, KEY, SIBLINGS, ENCODED);
  private static final Set<String> OF_SKETCH =
      Set.of(TYPE, BUCKET, KEY, DATA_TYPE, STATE, SiblingFields.EXPIRES_AT, ENCODED);
  private static final Set<String> OF_DATA_TYPE =
      Set.of(TYPE, BUCKET, KEY, DATA_TYPE, VALUE, SIBLINGS, SiblingFields.EXPIRES_AT, ENCODED);
  private static final TypeReference<Map<String, Object>> PROPERTIES = new TypeReference<>() {};

  private final InputFile file;
  private final JsonObjects objects;
  private boolean needsLastLine;

  /** Whether the export shows {@code os} also for a type in which no user has chosen it. */
  private boolean isOsDefault;

  private long keys;

  public ExportReader(InputFile file) {
    this.file = file;
    this.objects = new JsonObjects(file);
  }

  /** Whether a JSON file begins with a line of an export, and not with an object of its own. */
  public static boolean isExport(InputFile file) {
    ObjectNode first = JsonObjects.MAPPER.createObjectNode();
    new JsonObjects(file).next(parser -> readNames(parser, first), excess -> first);
    return first.has(FORMAT)
        || first.has(PROPS) && (first.has(TYPE) || first.has(BUCKET)) && !first.has(KEY)
        || first.has(BUCKET) && first.has(KEY) && (first.has(SIBLINGS) || first.has(DATA_TYPE));
  }

  private static JsonNode readNames(JsonParser parser, ObjectNode names) throws IOException {
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      names.putNull(parser.currentName());
      parser.nextToken();
      parser.skipChildren();
    }
    return names;
  }

  /**
   * Reads the next properties or key; empty at the end of the file.
   *
   * @throws InvalidFileException if the file is not JSON, or lacks lines
   */
  public Optional<Item> next() {
    for (var line = objects.next(this::readLine, TextNode::valueOf);
        line.isPresent();
        line = objects.next(this::readLine, TextNode::valueOf)) {
      if (!line.get().has(FORMAT) && !line.get().has(END)) return Optional.of(item(line.get()));
      if (objects.ambiguity().isPresent()) throw invalid(objects.ambiguity().get() + ".");
      if (line.get().has(FORMAT)) begin(line.get());
      else end(line.get());
    }
    if (needsLastLine)
      throw new InvalidFileException(
          file, "is cut: it lacks the last line of an export, {\"end\":true,...}.");
    return Optional.empty();
  }

  /**
   * Reads only the properties of types, at most as many as a ring can have. It ends at a fault of
   * the file, which the pass over the keys reports.
   */
  public static List<Item.Properties> typesIn(InputFile file, LastProperties last) {
    ExportReader reader = new ExportReader(file);
    List<Item.Properties> types = new ArrayList<>();
    try {
      while (types.size() < BucketCatalog.MAX_ENTRIES) {
        Optional<JsonNode> line =
            reader.objects.next(ExportReader::readWithoutContent, TextNode::valueOf);
        if (line.isEmpty()) break;
        if (line.get().has(FORMAT) || line.get().has(END)) reader.onBoundary(line.get());
        else if (line.get().has(PROPS)
            && !line.get().has(BUCKET)
            && reader.item(line.get()) instanceof Item.Properties type) types.add(type);
        if (!last.mayFollow(reader.objects.offset())) break;
      }
      return types;
    } catch (InvalidFileException reportedLater) {
      return types;
    }
  }

  private static JsonNode readWithoutContent(JsonParser parser) throws IOException {
    ObjectNode line = JsonObjects.MAPPER.createObjectNode();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      parser.nextToken();
      if (name.equals(SIBLINGS) || name.equals(VALUE)) parser.skipChildren();
      else line.set(name, readTree(parser));
    }
    return line;
  }

  private void begin(JsonNode line) {
    if (needsLastLine) throw invalid("an export begins, and the one before it is cut.");
    if (!line.path(FORMAT).isInt())
      throw invalid(FORMAT + " must be a whole number, without quotes.");
    if (line.path(FORMAT).intValue() != ExportLines.VERSION)
      throw invalid("the export has a format that only a later version of Gramme reads.");
    onBoundary(line);
  }

  private void end(JsonNode line) {
    if (line.path(KEYS).asLong(-1) != keys)
      throw invalid(
          ("the last line counts %d keys, and the export has %d. After an edit, remove the"
                  + " first and the last line.")
              .formatted(line.path(KEYS).asLong(), keys));
    onBoundary(line);
  }

  /** Follows the first or the last line of an export. */
  private void onBoundary(JsonNode line) {
    needsLastLine = line.has(FORMAT);
    isOsDefault = line.has(FORMAT) && !line.has(ExportLines.DEFAULT_DURABILITY);
    keys = 0;
  }

  private InvalidFileException invalid(String cause) {
    return new InvalidFileException(file, objects.line(), cause);
  }

  /** A text in place of the tree names the limit that the line exceeds. */
  private Item item(JsonNode tree) {
    String origin = "line " + objects.line();
    if (tree.isTextual()) {
      keys++;
      return new Item.Rejected(origin, tree.textValue());
    }
    try {
      boolean isEncoded = new Part(ENCODED, tree.path(ENCODED), new TextCode(false)).isTrue();
      Part line = new Part("the line", tree, new TextCode(isEncoded));
      if (!line.has(PROPS)) keys++;
      Optional<String> ambiguity = objects.ambiguity();
      if (ambiguity.isPresent()) return new Item.Rejected(origin, ambiguity.get());
      if (line.has(PROPS)) return properties(origin, line.withOnly(OF_PROPERTIES));
      return Item.Entry.of(origin, new Key(bucket(line), line.get(KEY).bytes()), content(line));
    } catch (IllegalArgumentException invalid) {
      return new Item.Rejected(origin, invalid.getMessage());
    }
  }

  /**
   * An export names a consistent type by its stored flags. Another program only requests one, as a
   * client does. Riak's name never counts, because an ordinary type can have it without an effect.
   */
  private Item properties(String origin, Part line) {
    Part values = line.get(PROPS);
    values.require(values.node().isObject(), "an object");
    Scope scope = line.has(BUCKET) ? Scope.of(bucket(line)) : Scope.ofType(type(line));
    Map<String, Object> all = JsonObjects.MAPPER.convertValue(values.node(), PROPERTIES);
    if (!needsLastLine
        && scope.isType()
        && Boolean.TRUE.equals(all.get(BucketProperties.CONSISTENT)))
      all.putAll(BucketProperties.CONSISTENT_FLAGS);
    if (isOsDefault && scope.isType()) all.remove(BucketProperties.DURABILITY, "os");
    return new Item.Properties(origin, scope, all);
  }

  private static String type(Part line) {
    String type = line.has(TYPE) ? line.get(TYPE).text() : Bucket.DEFAULT_TYPE;
    line.get(TYPE).require(Bucket.isTypeName(type), "1 to 64 letters, digits, dots, - and _");
    return type;
  }

  private static Bucket bucket(Part line) {
    return new Bucket(type(line), line.get(BUCKET).bytes());
  }

  private static Content content(Part line) {
    if (!line.has(DATA_TYPE)) return values(line.withOnly(OF_VALUES).get(SIBLINGS));
    Part name = line.get(DATA_TYPE);
    DataType type =
        DataType.parse(name.text())
            .filter(DataType::isForKeys)
            .orElseThrow(() -> name.invalid("counter, set, gset, map or hll"));
    Expiry end = SiblingFields.readExpiry(line);
    line.get(SIBLINGS)
        .require(
            end.equals(Expiry.NEVER) || !line.has(SIBLINGS), "absent from a datatype that expires");
    if (type == DataType.HLL)
      return new Content.Sketch(new HyperLogLog(line.withOnly(OF_SKETCH).get(STATE).base64()), end);
    Content.Typed typed =
        new Content.Typed(
            type, DataValueFields.read(type, line.withOnly(OF_DATA_TYPE).get(VALUE)), end);
    return line.has(SIBLINGS) ? new Content.Mixed(typed, values(line.get(SIBLINGS))) : typed;
  }

  private static Content.Values values(Part siblings) {
    List<Content.Sibling> all = siblings.elements().stream().map(SiblingFields::read).toList();
    siblings.require(
        all.stream().anyMatch(it -> it.payload() instanceof Value),
        "an array with at least one value");
    return new Content.Values(all);
  }

  /** Reads the tree of a line. The value of a sibling stays a text, so that each byte stays. */
  private JsonNode readLine(JsonParser parser) throws IOException {
    ObjectNode line = JsonObjects.MAPPER.createObjectNode();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      if (parser.nextToken() == JsonToken.START_ARRAY && name.equals(SIBLINGS)) {
        ArrayNode siblings = line.putArray(name);
        while (parser.nextToken() != JsonToken.END_ARRAY) siblings.add(readSibling(parser));
      } else {
        line.set(name, readTree(parser));
      }
    }
    return line;
  }

  private JsonNode readSibling(JsonParser parser) throws IOException {
    if (!parser.isExpectedStartObjectToken()) return readTree(parser);
    ObjectNode sibling = JsonObjects.MAPPER.createObjectNode();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      boolean isRaw =
          parser.nextToken() != JsonToken.VALUE_STRING && name.equals(SiblingFields.VALUE);
      sibling.set(name, isRaw ? new POJONode(readText(parser)) : readTree(parser));
    }
    return sibling;
  }

  private String readText(JsonParser parser) throws IOException {
    if (parser.currentToken().isScalarValue()) return parser.getText();
    long start = objects.offset();
    parser.skipChildren();
    return objects.textFrom(start);
  }

  private static JsonNode readTree(JsonParser parser) throws IOException {
    return parser.hasToken(JsonToken.VALUE_STRING)
        ? TextNode.valueOf(parser.getText())
        : parser.readValueAsTree();
  }
}
