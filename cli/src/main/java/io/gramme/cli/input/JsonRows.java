package io.gramme.cli.input;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.gramme.model.Blob;
import io.gramme.model.Excerpt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The objects of a JSON file as rows. Each keeps its text, so that no number is rounded. */
public final class JsonRows implements Row.Reader {

  private static final int FIRST_OBJECTS = 1_000;

  private final InputFile file;
  private final JsonObjects objects;
  private final List<String> columns;
  private final Set<String> missingColumns;
  private final List<String> firstNames = new ArrayList<>();
  private long count;

  /**
   * @param columns the requested fields; at least one object must have each
   */
  public JsonRows(InputFile file, List<String> columns) {
    this.file = file;
    this.objects = new JsonObjects(file);
    this.columns = columns;
    this.missingColumns = new HashSet<>(columns);
  }

  /** Requires that the first objects of a file have these fields, so that a typo stores nothing. */
  public static void requireFields(InputFile file, List<String> fields) {
    JsonRows rows = new JsonRows(file, fields);
    while (!rows.missingColumns.isEmpty() && rows.next().isPresent())
      if (rows.count == FIRST_OBJECTS) fields.forEach(rows::requireSeen);
  }

  @Override
  public Optional<Row> next() {
    Optional<Row> row = objects.next(this::read);
    if (row.isPresent()) count++;
    else if (count > 0) columns.forEach(this::requireSeen);
    return row;
  }

  private void requireSeen(String column) {
    if (missingColumns.contains(column))
      throw new InvalidFileException(
          file,
          "has no field '%s' in %s. The first one has %s."
              .formatted(
                  new Excerpt(column),
                  count == 1 ? "its object" : count + " objects",
                  ColumnNames.shown(firstNames)));
  }

  private Row read(JsonParser parser) throws IOException {
    long start = objects.offset();
    Map<String, List<String>> texts = new HashMap<>();
    Optional<String> problem = Optional.empty();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName();
      if (count == 0) firstNames.add(name);
      parser.nextToken();
      if (!columns.contains(name)) {
        parser.skipChildren();
        continue;
      }
      missingColumns.remove(name);
      if (!addTexts(parser, texts.computeIfAbsent(name, none -> new ArrayList<>())))
        problem = Optional.of(name);
    }
    Optional<String> ambiguity = objects.ambiguity();
    if (ambiguity.isPresent()) return new Row.Invalid(objects.line(), ambiguity.get());
    if (problem.isEmpty())
      return new Row.Valid(objects.line(), texts, Blob.utf8(objects.textFrom(start)));
    return new Row.Invalid(
        objects.line(),
        "the field '%s' contains an object, and no text or number"
            .formatted(new Excerpt(problem.get())));
  }

  /** Reads a whole value, and returns whether it is free of objects. */
  private static boolean addTexts(JsonParser parser, List<String> texts) throws IOException {
    JsonToken token = parser.currentToken();
    if (token == JsonToken.START_OBJECT) {
      parser.skipChildren();
      return false;
    }
    boolean isValid = true;
    if (token == JsonToken.START_ARRAY)
      while (parser.nextToken() != JsonToken.END_ARRAY) isValid &= addTexts(parser, texts);
    else if (token != JsonToken.VALUE_NULL) texts.addAll(Row.trimmed(parser.getText()));
    return isValid;
  }
}
