package io.gramme.cli.copy.input;

import io.gramme.core.model.Excerpt;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the header and the separator of a CSV file. The command names some columns, so this needs
 * no statistics: the header is the first line that has these columns with one of the separators.
 *
 * <p>It skips no line that can be a row, unless an option says so.
 */
final class HeaderSearch {

  private static final int MAX_LINES = 100;
  private static final int MAX_TITLE_LINES = 10;
  private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
  private static final Pattern LINE = Pattern.compile("([^\r\n]*)(?:\r\n?|\n|\\z)");

  /** Excel reads the separator from such a first line. */
  private static final Pattern SEPARATOR_LINE = Pattern.compile("(?i)\"?sep=([^\"])\"?[,;\t ]*");

  private static final Pattern EMPTY_ROW = Pattern.compile("[\\s,;|\"]*");

  private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9][-0-9.,:/ ]*");

  private final InputFile file;
  private final CsvOptions options;
  private final List<String> wanted;
  private final String head;
  private final List<Integer> title = new ArrayList<>();

  /** The offsets of the lines in {@link #title}. */
  private final List<Integer> titleOffsets = new ArrayList<>();

  private int lastEmptyLine;
  private List<Character> separators;

  /**
   * @param wanted the columns that the header must have
   */
  HeaderSearch(InputFile file, CsvOptions options, List<String> wanted) {
    this.file = file;
    this.options = options;
    this.wanted = wanted;
    this.head = file.head(InputLimits.HEADER_CHARACTERS);
    this.separators = options.separator().map(List::of).orElse(SEPARATORS);
  }

  /**
   * Runs the search.
   *
   * @throws InvalidFileException if no line fits, or if one fits in two ways
   */
  CsvLayout layout() {
    int given = options.headerLine().orElse(0);
    boolean isSearch = options.headerLine().isEmpty() && options.columns().isEmpty();
    Optional<CsvLayout> nearest = Optional.empty();
    Matcher lines = LINE.matcher(head);
    int start = 0;
    int firstLine = 1;
    for (int line = 1; line <= Math.max(MAX_LINES, given) && lines.find(); line++) {
      if (isHeadCut() && lines.end(1) == head.length()) throw tooLong(line);
      if (line == 1 && readsSeparator(lines.group(1))) {
        start = lines.end();
        firstLine++;
      } else if (EMPTY_ROW.matcher(lines.group(1)).matches()) {
        lastEmptyLine = line;
      } else {
        if (given == 0 || line == given) {
          List<CsvLayout> readings = readings(line, lines.start());
          List<CsvLayout> fitting = readings.stream().filter(this::fits).toList();
          if (!fitting.isEmpty()) {
            CsvLayout found = whole(only(fitting));
            if (isSearch) requireNoTitle(found, lines);
            if (isSearch && wanted.isEmpty()) throw unconfirmed(found);
            if (options.headerLine().isEmpty()) requireNoSkippedRow(found);
            return checked(found.hasHeader() ? found : found.from(firstLine, start));
          }
          nearest = Stream.concat(nearest.stream(), readings.stream()).max(nearness());
          if (!isSearch) break;
        }
        title.add(line);
        titleOffsets.add(lines.start());
      }
    }
    throw notFound(nearest);
  }

  private Comparator<CsvLayout> nearness() {
    return Comparator.<CsvLayout>comparingLong(reading -> reading.count(wanted))
        .thenComparingInt(reading -> reading.columns().names().size());
  }

  private boolean isHeadCut() {
    return head.length() == InputLimits.HEADER_CHARACTERS;
  }

  /** A header with several lines is cut if a further character would belong to it. */
  private CsvLayout whole(CsvLayout found) {
    CsvDialect dialect = found.dialect();
    if (found.columns().names().size() > InputLimits.COLUMNS)
      throw new InvalidFileException(
          file, found.line(), "a table has at most " + InputLimits.COLUMNS + " columns.");
    if (isHeadCut()
        && !dialect.rowAt(head, found.offset()).equals(dialect.rowAt(head + "x", found.offset())))
      throw tooLong(found.line());
    return found;
  }

  private InvalidFileException tooLong(int line) {
    return new InvalidFileException(
        file,
        line,
        "the header, or the first row of a table without one, must end within the first %d characters of the file."
            .formatted(InputLimits.HEADER_CHARACTERS));
  }

  /** Only a name that the command has given tells a header from a row. */
  private InvalidFileException unconfirmed(CsvLayout found) {
    return new InvalidFileException(
        file,
        found.line(),
        "the line can be a row or a header: %s. Name the line of the header, as in --header-line %d. If the file has none, add --header-line 0."
            .formatted(ColumnNames.shown(found.columns().names()), found.line()));
  }

  /** Names from an option say nothing about the first line, unless it repeats them. */
  private void requireNoSkippedRow(CsvLayout found) {
    if (!options.columns().isEmpty()
        && !ColumnNames.of(options.columns()).isMostly(found.columns()))
      throw new InvalidFileException(
          file,
          found.line(),
          "the line can be a row or a header: %s. If it is a row, add --header-line 0. If --columns replaces its names, add --header-line %d."
              .formatted(ColumnNames.shown(found.columns().names()), found.line()));
    for (int i = 0; i < title.size(); i++) {
      List<String> cells = found.dialect().rowAt(head, titleOffsets.get(i));
      // A spreadsheet fills the line of a title with separators.
      boolean isHeading =
          title.get(i) < lastEmptyLine
              && ColumnNames.of(cells).namedWidth() == 1
              && found.columns().namedWidth() > 1;
      if (!isHeading && found.canHave(cells, options.isRagged()))
        throw new InvalidFileException(
            file,
            title.get(i),
            "the line can be a row, but the header seems to be line %1$d. If the text above that is no part of the table, add --header-line %1$d. If the file has no header, add --header-line 0 and --columns A,B,C."
                .formatted(found.line()));
    }
  }

  /** A title can have the name of a column. The header below it then has more names. */
  private void requireNoTitle(CsvLayout found, Matcher lines) {
    int width = found.columns().namedWidth();
    boolean isBelowGap = false;
    for (int line = found.line() + 1;
        line <= found.line() + MAX_TITLE_LINES && lines.find();
        line++) {
      if (EMPTY_ROW.matcher(lines.group(1)).matches()) {
        isBelowGap = true;
        continue;
      }
      boolean isUncertain = isBelowGap || wanted.isEmpty();
      ColumnNames below =
          readings(line, lines.start()).stream()
              .filter(it ->
                  isUncertain && width == 1
                      || it.dialect().separator() == found.dialect().separator())
              .map(CsvLayout::columns)
              .max(Comparator.comparingInt(ColumnNames::namedWidth))
              .orElseThrow();
      if (below.namedWidth() > width
          && (isUncertain || width == 1)
          && canBeHeader(below, isBelowGap))
        throw new InvalidFileException(
            file,
            found.line(),
            ("the line looks like a title, because line %d has more columns: %s. If those are the"
                    + " header, add --header-line %d. Otherwise add --header-line %d.")
                .formatted(line, ColumnNames.shown(below.names()), line, found.line()));
      if (below.namedWidth() > 1 && !(wanted.isEmpty() && below.namedWidth() <= width)) return;
    }
  }

  /** Years can be the names of columns, but only an empty row above them makes that likely. */
  private static boolean canBeHeader(ColumnNames line, boolean isBelowGap) {
    return line.names().stream()
        .limit(isBelowGap ? 1 : line.namedWidth())
        .noneMatch(NUMBER.asMatchPredicate());
  }

  private boolean readsSeparator(String text) {
    Matcher named = SEPARATOR_LINE.matcher(text);
    if (!named.matches()) return false;
    separators = List.of(options.separator().orElse(named.group(1).charAt(0)));
    return true;
  }

  /** The layouts with a table that begins in this line, one for each separator. */
  private List<CsvLayout> readings(int line, int offset) {
    boolean hasHeader = !options.headerLine().equals(Optional.of(0));
    List<CsvLayout> readings = new ArrayList<>();
    for (char separator : separators) {
      CsvDialect dialect = options.dialect(separator, hasHeader && isPadded(offset, separator));
      List<String> cells = dialect.rowAt(head, offset);
      ColumnNames columns =
          ColumnNames.of(hasHeader ? cells : Collections.nCopies(cells.size(), ""));
      readings.add(new CsvLayout(line, offset, hasHeader, List.copyOf(title), dialect, columns));
    }
    return readings;
  }

  /** A header with a space beside each separator shows that the author has aligned all cells. */
  private boolean isPadded(int offset, char separator) {
    List<String> cells = options.dialect(separator, false).rowAt(head, offset);
    for (int i = 1; i < cells.size(); i++)
      if (!cells.get(i).startsWith(" ")
          && !cells.get(i - 1).endsWith(" ")
          && !cells.get(i).isEmpty()) return false;
    return cells.size() > 1 && !cells.get(1).isEmpty();
  }

  private boolean fits(CsvLayout reading) {
    if (options.columns().isEmpty()) return reading.count(wanted) == wanted.size();
    int width = options.columns().size();
    return reading.columns().namedWidth() <= width && width <= reading.columns().names().size();
  }

  /** A line without any separator is a table of one column. */
  private CsvLayout only(List<CsvLayout> fitting) {
    List<CsvLayout> split = fitting.stream().filter(it -> it.columns().names().size() > 1).toList();
    if (split.size() <= 1) return split.isEmpty() ? fitting.get(0) : split.get(0);
    throw new InvalidFileException(
        file,
        split.get(0).line(),
        split.stream()
            .map(reading -> reading.dialect().shown())
            .collect(
                Collectors.joining(
                    " or ", "the separator can be ", ". Name it with --separator.")));
  }

  private CsvLayout checked(CsvLayout found) {
    CsvLayout layout =
        options.columns().isEmpty() ? found : found.with(ColumnNames.of(options.columns()));
    if (layout.count(wanted) < wanted.size()) throw lacksColumn(layout, "--columns has");
    Map<String, Integer> columns = new HashMap<>();
    for (int column : layout.columns().columns().toArray()) {
      String name = layout.columns().nameOf(column);
      int first = columns.computeIfAbsent(name, none -> column);
      if (first != column)
        throw new InvalidFileException(
            file,
            layout.line(),
            "the columns %d and %d have the name '%s'. Name all columns with --columns A,B,C."
                .formatted(first + 1, column + 1, new Excerpt(name)));
    }
    return layout;
  }

  private InvalidFileException notFound(Optional<CsvLayout> tried) {
    if (tried.isEmpty())
      return new InvalidFileException(
          file,
          options
              .headerLine()
              .filter(line -> line > 0)
              .map(line -> "has no header in line " + line + ".")
              .orElse("is empty."));
    CsvLayout nearest = whole(tried.get());
    if (options.columns().isEmpty()) return lacksColumn(nearest, "The line has");
    return new InvalidFileException(
        file,
        nearest.line(),
        "the line has %d cells, and --columns has %d names. %s"
            .formatted(
                nearest.columns().names().size(),
                options.columns().size(),
                nearest.hasHeader()
                    ? "If the header is in another line, name it with --header-line. If the table has no header, remove the lines above it, and add --header-line 0."
                    : "Remove any lines above the table."));
  }

  private InvalidFileException lacksColumn(CsvLayout layout, String subject) {
    ColumnNames columns = layout.columns();
    String missing =
        wanted.stream().filter(it -> columns.find(it).isEmpty()).findFirst().orElseThrow();
    return new InvalidFileException(
        file,
        layout.line(),
        ("no column has the name '%s'. %s %s. See the options --separator, --quotes, --header-line"
                + " and --columns.")
            .formatted(
                new Excerpt(missing),
                subject,
                ColumnNames.shown(columns.columns().mapToObj(columns::nameOf).toList())));
  }
}
