package io.gramme.cli.copy.files;

import io.gramme.cli.copy.importing.RejectedKeyException;
import io.gramme.cli.copy.records.Content;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects the names of the fields of a bucket, which become the columns of its table. */
final class FieldNames {

  /** The width of a spreadsheet. */
  private static final int MAX_NAMES = 16_384;

  private static final int MAX_CHARACTERS = 1 << 20;

  private final List<String> names = new ArrayList<>();
  private final Set<String> known = new HashSet<>();
  private long characters;

  /**
   * Adds the fields of a key. A new name stands before the known one that follows it, so a field
   * that most rows lack keeps its place.
   *
   * @throws IllegalArgumentException if the names are too many for a table
   */
  void add(Content content) {
    List<String> added = new ArrayList<>();
    for (String name : namesIn(content)) {
      if (known.add(name)) {
        added.add(name);
        characters += name.length();
      } else if (!added.isEmpty()) {
        names.addAll(names.indexOf(name), added);
        added.clear();
      }
    }
    names.addAll(added);
    if (names.size() > MAX_NAMES || characters > MAX_CHARACTERS)
      throw new IllegalArgumentException(
          "The values have too many different fields for a table. Select some with --columns A,B,"
              + " or use --format objects.");
  }

  private static Set<String> namesIn(Content content) {
    try {
      return StoredObject.of(content).fields().keySet();
    } catch (RejectedKeyException reportedByTheExport) {
      return Set.of();
    }
  }

  List<String> names() {
    return List.copyOf(names);
  }
}
