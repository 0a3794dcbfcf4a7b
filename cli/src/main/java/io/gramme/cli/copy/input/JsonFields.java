package io.gramme.cli.copy.input;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.gramme.core.model.Excerpt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The texts at some paths of one object. A path joins names by dots, and passes through arrays. Of
 * two fields with one path, the less nested one counts.
 */
final class JsonFields {

  private static final int MAX_PATHS = 1_000;

  private final List<String> wanted;
  private final boolean isListing;
  private final Map<String, List<String>> texts = new HashMap<>();
  private final Map<String, Integer> depths = new HashMap<>();

  /**
   * For each wanted path with an object, the path of its first field, or the same if it has none.
   */
  private final Map<String, String> objects = new LinkedHashMap<>();

  private final List<String> names = new ArrayList<>();
  private final Set<String> leaves = new LinkedHashSet<>();
  private final Set<String> tables = new LinkedHashSet<>();
  private int terms;

  /**
   * Reads an object from its first token to its last.
   *
   * @param isListing whether to collect the other paths too, for {@link #names} and {@link #advice}
   */
  JsonFields(JsonParser parser, List<String> wanted, boolean isListing) throws IOException {
    this.wanted = wanted;
    this.isListing = isListing;
    readFields(parser, "", 0);
  }

  /** Returns the path of the first field. */
  private Optional<String> readFields(JsonParser parser, String prefix, int depth)
      throws IOException {
    Optional<String> first = Optional.empty();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String path = prefix + parser.currentName();
      if (first.isEmpty()) first = Optional.of(path);
      if (isListing && depth == 0) names.add(path);
      parser.nextToken();
      if (wanted.contains(path) && depth < depths.getOrDefault(path, Integer.MAX_VALUE)) {
        depths.put(path, depth);
        texts.put(path, new ArrayList<>());
        objects.remove(path);
      }
      if (isListing || wanted.stream().anyMatch(it -> it.startsWith(path)))
        readValue(parser, path, depth);
      else parser.skipChildren();
    }
    return first;
  }

  private void readValue(JsonParser parser, String path, int depth) throws IOException {
    boolean counts = depths.getOrDefault(path, -1) == depth;
    if (parser.hasToken(JsonToken.START_OBJECT)) {
      if (parser.getParsingContext().getParent().inArray()) list(tables, path);
      Optional<String> first = readFields(parser, path + ".", depth + 1);
      if (counts) objects.putIfAbsent(path, first.orElse(path));
    } else if (parser.hasToken(JsonToken.START_ARRAY)) {
      while (parser.nextToken() != JsonToken.END_ARRAY) readValue(parser, path, depth);
    } else {
      list(leaves, path);
      if (!counts || parser.hasToken(JsonToken.VALUE_NULL)) return;
      if (++terms > InputLimits.TERMS)
        throw new ExcessException(
            "the row has more than %d terms, with those of '%s'"
                .formatted(InputLimits.TERMS, new Excerpt(path)),
            true);
      texts.get(path).addAll(Row.trimmed(parser.getText()));
    }
  }

  private void list(Set<String> paths, String path) {
    if (isListing && paths.size() < MAX_PATHS) paths.add(path);
  }

  /** The texts of each wanted path that the object has. */
  Map<String, List<String>> texts() {
    return texts;
  }

  /** The names of the outermost fields. */
  List<String> names() {
    return names;
  }

  /** The reason why a wanted field can be no key or term. */
  Optional<String> problem(String path) {
    return Optional.ofNullable(objects.get(path))
        .map(inner ->
            "the field '%s' contains an object, and no text or number".formatted(new Excerpt(path))
                + (inner.equals(path)
                    ? ""
                    : ". A path such as '%s' selects a field of it".formatted(new Excerpt(inner))));
  }

  /** A sentence, after a space, with the options that lead to a field of this name; or nothing. */
  String advice(String name) {
    Pattern nested = Pattern.compile("(?:(.*)\\.)?" + Pattern.quote(name) + "(\\.[SNB]|\\.\\$.+)?");
    for (String leaf : leaves) {
      Matcher path = nested.matcher(leaf);
      if (!path.matches()) continue;
      List<String> options = new ArrayList<>();
      Optional<String> parent = Optional.ofNullable(path.group(1));
      parent.filter(tables::contains).ifPresent(it -> options.add("--rows " + new Excerpt(it)));
      if (!options.isEmpty() || parent.orElse("Item").equals("Item"))
        Optional.ofNullable(path.group(2))
            .ifPresent(
                type -> options.add(type.contains("$") ? "--unwrap mongodb" : "--unwrap dynamodb"));
      if (!options.isEmpty())
        return " With "
            + String.join(" ", options)
            + ", the rows have this field as a plain value.";
      return " A nested field has the path '%s'.".formatted(new Excerpt(leaf)) + tableAdvice();
    }
    return tableAdvice();
  }

  private String tableAdvice() {
    return tables.stream()
        .findFirst()
        .map(it -> " If an array has the rows, add --rows %s.".formatted(new Excerpt(it)))
        .orElse("");
  }
}
