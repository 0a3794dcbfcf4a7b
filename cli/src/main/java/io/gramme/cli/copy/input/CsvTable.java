package io.gramme.cli.copy.input;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The table in a CSV file, whose header and separator are known. */
public final class CsvTable {

  private final InputFile file;
  private final CsvOptions options;
  private final List<String> wanted;
  private final CsvLayout layout;

  /**
   * Finds the header.
   *
   * @param wanted the columns whose texts the rows provide
   * @throws InvalidFileException if the file lacks one of them, or is ambiguous
   */
  public CsvTable(InputFile file, CsvOptions options, List<String> wanted) {
    this.file = file;
    this.options = options;
    this.wanted = wanted;
    this.layout = new HeaderSearch(file, options, wanted).layout();
  }

  /** The sentence about text above the header; empty if there is none. */
  public Optional<String> skippedTitle() {
    int count = layout.title().size();
    if (count == 0) return Optional.empty();
    return Optional.of(
        "Line %d is the header. The text above it, %s, is not imported."
            .formatted(layout.line(), count == 1 ? "1 line" : count + " lines"));
  }

  /**
   * Begins a pass.
   *
   * @param keys the wanted columns that form the key. A row with such a name is a header
   */
  public Row.Reader rows(List<String> keys) {
    return new CsvRows(file, layout, keys, wanted, options.isRagged(), (row, written) -> {});
  }

  /**
   * Reads the whole table, because a late row can show that the first ones have another meaning.
   *
   * @param onProgress runs after each row
   * @throws InvalidFileException if the dialect or the header is ambiguous
   */
  public Findings check(List<String> keys, Runnable onProgress) {
    DialectCheck check = new DialectCheck(file, options, layout);
    CsvRows rows = new CsvRows(file, layout, keys, wanted, options.isRagged(), check::add);
    while (rows.next().isPresent()) onProgress.run();
    return new Findings(form(), check.finish(), rows.hasSkippedDecoration());
  }

  private List<String> form() {
    ColumnNames columns = layout.columns();
    return List.of(
        "Format: CSV, with " + layout.dialect().asOptions(),
        columns
            .columns()
            .mapToObj(columns::nameOf)
            .collect(Collectors.joining("', '", "Columns: '", "'")));
  }
}
