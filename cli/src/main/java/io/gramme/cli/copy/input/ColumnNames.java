package io.gramme.cli.copy.input;

import com.google.common.base.CharMatcher;
import io.gramme.core.model.Excerpt;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The names of the columns of a table.
 *
 * @param names in the order of the columns; empty for a column without a name
 */
public record ColumnNames(List<String> names) {

  private static final int MAX_SHOWN = 20;
  private static final CharMatcher SPACES =
      CharMatcher.whitespace().or(CharMatcher.anyOf(DecodedText.BYTE_ORDER_MARK));
  private static final CharMatcher GAPS = SPACES.or(CharMatcher.anyOf("_-"));

  /** The names in the cells of a header. */
  static ColumnNames of(List<String> cells) {
    return new ColumnNames(cells.stream().map(ColumnNames::nameIn).toList());
  }

  /** The byte order mark of a joined file hides the quotes of its first cell from the parser. */
  static String nameIn(String cell) {
    String name = SPACES.trimFrom(cell);
    return cell.startsWith(DecodedText.BYTE_ORDER_MARK) ? CharMatcher.is('"').trimFrom(name) : name;
  }

  /** The name under which the cells of a column are stored. */
  String nameOf(int column) {
    return isNamed(column) ? names.get(column) : "column" + (column + 1);
  }

  boolean isNamed(int column) {
    return column < names.size() && !names.get(column).isEmpty();
  }

  /** The number of columns up to the last one with a name. */
  int namedWidth() {
    int width = names.size();
    while (width > 0 && !isNamed(width - 1)) width--;
    return width;
  }

  /**
   * The column with this name, or else the only one that differs in case, gaps or accents' form.
   */
  public OptionalInt find(String name) {
    OptionalInt exact = columns().filter(column -> nameOf(column).equals(name)).findFirst();
    if (exact.isPresent()) return exact;
    int[] similar = columns().filter(it -> folded(nameOf(it)).equals(folded(name))).toArray();
    return similar.length == 1 ? OptionalInt.of(similar[0]) : OptionalInt.empty();
  }

  /** Whether more than half of the columns have the same name in both. */
  boolean isMostly(ColumnNames other) {
    long equal =
        columns()
            .filter(it -> isNamed(it) && other.isNamed(it))
            .filter(it -> folded(nameOf(it)).equals(folded(other.nameOf(it))))
            .count();
    return 2 * equal > names.size();
  }

  IntStream columns() {
    return IntStream.range(0, names.size());
  }

  private static String folded(String name) {
    return Normalizer.normalize(GAPS.removeFrom(name), Normalizer.Form.NFC)
        .toLowerCase(Locale.ROOT);
  }

  /** Names for a message. */
  public static String shown(List<String> names) {
    return names.stream()
        .limit(MAX_SHOWN)
        .map(name -> "'" + new Excerpt(name) + "'")
        .collect(Collectors.joining(", ", "", names.size() > MAX_SHOWN ? " and more" : ""));
  }
}
