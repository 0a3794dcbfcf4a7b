package io.gramme.http.metrics;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The tables of metrics in the operator's manual.
 *
 * @param metrics the page of metrics
 */
record Manual(String metrics) {

  private static final String REASONS = "## Discarded data\n";

  private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\|[^|]*");

  static Manual read() {
    try {
      return new Manual(Files.readString(Path.of("../docs/operate/monitor.md")));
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

  private static SortedSet<String> firstColumn(String text, String name) {
    return FIRST_CELL
        .matcher(text)
        .results()
        .flatMap(cell -> Pattern.compile(name).matcher(cell.group()).results())
        .map(result -> result.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
