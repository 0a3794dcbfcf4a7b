package io.gramme.cli.copy.files;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.copy.input.ColumnNames;
import io.gramme.cli.copy.input.JsonObjects;
import io.gramme.cli.copy.input.Row;
import io.gramme.cli.keys.SurveyText;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.FieldSurvey;
import io.gramme.core.index.IndexName;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The indexes that an import declares. It counts the rows that they cannot find. */
final class DeclaredColumns {

  private final Bucket bucket;
  private final Map<String, String> fields = new TreeMap<>();
  private final List<FieldSurvey> surveys = new ArrayList<>();

  /**
   * Finds the field of each column, in the first row that has it.
   *
   * @param passes begins a pass over the rows
   * @throws IllegalArgumentException if a bucket cannot declare these columns
   */
  DeclaredColumns(RowMapping mapping, Supplier<Row.Reader> passes) {
    this.bucket = mapping.bucket();
    for (IndexColumn index : mapping.declared())
      if (fields.put(index.name(), fieldOf(index.column(), passes.get())) != null)
        throw new IllegalArgumentException("--declare names the index " + index.name() + " twice");
    Optional<String> permitted = FieldIndexes.NONE.problemIn(fields);
    if (permitted.isPresent())
      throw new IllegalArgumentException("--declare permits " + permitted.get());
    fields.forEach((name, field) -> surveys.add(new FieldSurvey(IndexName.of(name), field)));
  }

  private static String fieldOf(String column, Row.Reader rows) {
    for (Optional<Row> row = rows.next(); row.isPresent(); row = rows.next()) {
      if (!(row.get() instanceof Row.Valid valid) || !valid.texts().containsKey(column)) continue;
      try {
        return find(outline(valid.json()), column, JsonPointer.empty())
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "the path '"
                        + new Excerpt(column)
                        + "' passes through an array, which a declared index cannot. Use --index"))
            .toString();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    throw new IllegalArgumentException(
        "--declare needs a valid row with '" + new Excerpt(column) + "'");
  }

  /** The names of an object and of those inside it. Arrays are empty, and other values null. */
  static JsonNode outline(Blob json) throws IOException {
    try (JsonParser parser = JsonObjects.MAPPER.createParser(json.bytes())) {
      parser.nextToken();
      return outline(parser);
    }
  }

  private static JsonNode outline(JsonParser parser) throws IOException {
    JsonNodeFactory nodes = JsonNodeFactory.instance;
    if (parser.currentToken().isScalarValue()) return nodes.nullNode();
    if (parser.isExpectedStartArrayToken()) {
      parser.skipChildren();
      return nodes.arrayNode();
    }
    ObjectNode object = nodes.objectNode();
    while (parser.nextValue() != JsonToken.END_OBJECT)
      object.set(parser.currentName(), outline(parser));
    return object;
  }

  /** A dot can be a part of a name, or separate two. */
  static Optional<JsonPointer> find(JsonNode object, String path, JsonPointer above) {
    if (object.has(path)) return Optional.of(above.appendProperty(path));
    List<String> names = object.properties().stream().map(Map.Entry::getKey).toList();
    return names.stream()
        .filter(name -> path.startsWith(name + "."))
        .flatMap(name ->
            find(object.get(name), path.substring(name.length() + 1), above.appendProperty(name))
                .stream())
        .findFirst()
        .or(() ->
            new ColumnNames(names)
                .find(path).stream()
                    .mapToObj(at -> above.appendProperty(names.get(at)))
                    .findFirst());
  }

  /** Applies the rules of the replicas to a row that the import stores. */
  void add(Key key, Row.Valid row) {
    for (FieldSurvey survey : surveys) survey.add(key, row.json());
  }

  Map<Bucket, Map<String, String>> declarations() {
    return fields.isEmpty() ? Map.of() : Map.of(bucket, fields);
  }

  List<String> notes() {
    List<String> notes = new ArrayList<>();
    for (FieldSurvey survey : surveys) {
      SurveyText text = new SurveyText(survey);
      text.counts().forEach(line -> notes.add("In the file: " + line));
      text.warning().ifPresent(notes::add);
    }
    return notes;
  }
}
