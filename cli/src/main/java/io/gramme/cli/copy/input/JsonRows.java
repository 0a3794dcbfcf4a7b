package io.gramme.cli.copy.input;

import com.fasterxml.jackson.core.JsonParser;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The objects of a JSON file as rows. Each keeps its text, so that no number is rounded. */
public final class JsonRows implements Row.Reader {

  private final InputFile file;
  private final JsonObjects objects;
  private final Optional<TypedJson> typed;
  private final List<String> columns;
  private final Set<String> missingColumns;
  private final Map<String, Row.Invalid> firstProblems = new HashMap<>();
  private Optional<JsonFields> first = Optional.empty();
  private long count;

  /**
   * @param columns the requested paths
   */
  public JsonRows(InputFile file, JsonOptions options, List<String> columns) {
    this.file = file;
    this.objects = new JsonObjects(file, options.array());
    this.typed = options.typed();
    this.columns = columns;
    this.missingColumns = new LinkedHashSet<>(columns);
  }

  /**
   * Reads until each requested field has appeared, so that a typo stores nothing. It ends this
   * pass.
   *
   * @param onProgress runs after each row
   * @throws InvalidFileException if no object has one of the fields
   */
  public Findings check(Runnable onProgress) {
    while ((first.isEmpty() || !missingColumns.isEmpty()) && next().isPresent()) onProgress.run();
    if (first.isPresent() && !missingColumns.isEmpty())
      throw lacks(missingColumns.iterator().next(), first.get());
    List<String> form = new ArrayList<>(List.of("Format: JSON"));
    first.ifPresent(it -> form.add("Fields of the first object: " + ColumnNames.shown(it.names())));
    return new Findings(form, List.of(), columns.stream().anyMatch(it -> it.contains(".")));
  }

  private InvalidFileException lacks(String column, JsonFields example) {
    if (firstProblems.containsKey(column)) {
      Row.Invalid row = firstProblems.get(column);
      return new InvalidFileException(file, row.line(), row.cause() + "." + example.advice(column));
    }
    return new InvalidFileException(
        file,
        "has no field '%s' in %s. The first one has %s.%s"
            .formatted(
                new Excerpt(column),
                count == 1 ? "its object" : count + " objects",
                ColumnNames.shown(example.names()),
                example.advice(column)));
  }

  @Override
  public Optional<Row> next() {
    return objects.next(typed.isPresent() ? this::readTyped : this::read, this::invalid, true);
  }

  private Row read(JsonParser parser) throws IOException {
    long start = objects.offset();
    Row row = row(new JsonFields(parser, columns, first.isEmpty()), textFrom(start));
    return objects.ambiguity().<Row>map(this::invalid).orElse(row);
  }

  private Row readTyped(JsonParser parser) throws IOException {
    long start = objects.offset();
    parser.skipChildren();
    if (objects.ambiguity().isPresent()) return invalid(objects.ambiguity().get());
    try {
      String json = typed.orElseThrow().unwrap(textFrom(start));
      try (JsonParser plain = JsonObjects.MAPPER.createParser(json)) {
        plain.nextToken();
        return row(new JsonFields(plain, columns, first.isEmpty()), json);
      }
    } catch (IllegalArgumentException otherForm) {
      return invalid(otherForm.getMessage());
    }
  }

  private String textFrom(long start) throws ExcessException {
    if (objects.offset() - start >= file.limits().rowCharacters())
      throw new ExcessException(file.limits().rowTooLong(), true);
    return objects.textFrom(start);
  }

  private Row row(JsonFields fields, String json) {
    if (count++ == 0) first = Optional.of(fields);
    Row row = new Row.Valid(objects.line(), fields.texts(), Blob.utf8(json));
    for (String column : fields.texts().keySet()) {
      Optional<Row.Invalid> problem = fields.problem(column).map(this::invalid);
      if (problem.isEmpty()) missingColumns.remove(column);
      else {
        firstProblems.putIfAbsent(column, problem.get());
        row = problem.get();
      }
    }
    return row;
  }

  private Row.Invalid invalid(String cause) {
    return new Row.Invalid(objects.line(), cause);
  }
}
