package io.gramme.cli.copy.input;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import io.gramme.core.model.Excerpt;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Follows the tokens of documents, and recognizes the elements of the arrays with one path. */
final class SelectedArray {

  private static final int MAX_OTHERS = 21;

  private final InputFile file;
  private final String path;
  private final Set<String> others = new LinkedHashSet<>();
  private boolean isInside;
  private boolean isFound;

  SelectedArray(InputFile file, String path) {
    this.file = file;
    this.path = path;
  }

  /** Whether the parser's token begins an element. The caller then reads that to its end. */
  boolean hasElementAt(JsonParser parser) {
    if (isInside) {
      isInside = !parser.hasToken(JsonToken.END_ARRAY);
      return isInside;
    }
    if (!parser.hasToken(JsonToken.START_ARRAY)) return false;
    Deque<String> names = new ArrayDeque<>();
    for (JsonStreamContext at = parser.getParsingContext(); !at.inRoot(); at = at.getParent())
      if (at.inObject()) names.push(at.getCurrentName());
    String found = String.join(".", names);
    isInside = found.equals(path);
    isFound |= isInside;
    if (!found.isEmpty() && others.size() < MAX_OTHERS) others.add(found);
    return false;
  }

  void requireFound() {
    if (!isFound)
      throw new InvalidFileException(
          file,
          "has no array '%s'. %s."
              .formatted(
                  new Excerpt(path),
                  others.isEmpty()
                      ? "Omit --rows"
                      : "--rows can name " + ColumnNames.shown(List.copyOf(others))));
  }
}
