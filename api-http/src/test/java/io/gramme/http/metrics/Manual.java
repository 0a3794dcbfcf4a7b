package io.gramme.http.metrics;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The tables of metrics in the operator's manual.
 *
 * @param metrics the page of current metrics
 * @param deprecatedNames the page of deprecated names
 */
record Manual(String metrics, String deprecatedNames) {

  private static final String REASONS = "## Discarded data\n";

  private static final Pattern DEPRECATED_ROW =
      Pattern.compile("(?m)^\\| `(gramme_[a-z_]+)` \\| `(gramme_[a-z_]+)` \\|$");

  private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\|[^|]*");

  static Manual read() {
    try {
      return new Manual(
          Files.readString(Path.of("../docs/operate/monitor.md")),
          Files.readString(Path.of("../docs/operate/upgrade.md")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The metrics in the first column of its tables, which may have several in a row. */
  SortedSet<String> families() {
    return firstColumn(metrics, "`(gramme_[a-z_]+)`");
  }

  /** The values of the label {@code reason}. */
  SortedSet<String> reasons() {
    return firstColumn(metrics.substring(metrics.indexOf(REASONS)), "`([a-z_]+)`");
  }

  /** The current name of each deprecated metric. */
  SortedMap<String, String> deprecated() {
    SortedMap<String, String> names = new TreeMap<>();
    DEPRECATED_ROW
        .matcher(deprecatedNames)
        .results()
        .forEach(row -> names.put(row.group(1), row.group(2)));
    return names;
  }

  private static SortedSet<String> firstColumn(String text, String name) {
    return FIRST_CELL
        .matcher(text)
        .results()
        .flatMap(cell -> Pattern.compile(name).matcher(cell.group()).results())
        .map(result -> result.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
