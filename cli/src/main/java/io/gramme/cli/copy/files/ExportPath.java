package io.gramme.cli.copy.files;

import io.gramme.cli.copy.input.InputFile;
import io.gramme.cli.copy.input.InvalidFileException;
import io.gramme.cli.copy.lines.ExportLines;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The file that an export is to create or replace. */
record ExportPath(Path path, FormatChoice.Kind kind) {

  private static final Pattern TABLE_NAME =
      Pattern.compile("(?i)\\.(csv|tsv|tab|xlsx?|ods|numbers)(\\.gz)?$");

  private static final Pattern OTHER_THAN_CSV =
      Pattern.compile("(?i)\\.(jsonl?|ndjson|xlsx?|ods|numbers)(\\.gz)?$");

  /**
   * Requires that the export destroys no other data, and that the name promises no other format.
   *
   * @throws IllegalArgumentException with the cause
   */
  void check() {
    boolean isCsv = kind == FormatChoice.Kind.CSV;
    if (isCsv && OTHER_THAN_CSV.matcher(path.toString()).find())
      throw new IllegalArgumentException(
          path + " is not the name of a CSV file. Choose one that ends in .csv.");
    if (!isCsv && TABLE_NAME.matcher(path.toString()).find())
      throw new IllegalArgumentException(
          "export writes JSON Lines, and "
              + path
              + " is the name of a table. Choose one that ends in .jsonl, or use --format csv.");
    if (!Files.exists(path)) return;
    if (!Files.isRegularFile(path))
      throw new IllegalArgumentException(
          path + " is no ordinary file. Name one, or omit -o to write to the standard output.");
    // Nothing distinguishes an exported table from the only copy of its source.
    if (kind != FormatChoice.Kind.LINES && path.toFile().length() > 0)
      throw new IllegalArgumentException(
          path
              + " exists, and --format replaces no file. Choose another name, or delete it first.");
    if (!isReplaceable())
      throw new IllegalArgumentException(
          path + " exists, and is no export. Choose another name, or delete the file first.");
  }

  private boolean isReplaceable() {
    try (InputFile file =
        InputFile.open(path.toString(), InputStream.nullInputStream(), Optional.empty())) {
      return file.size() == 0 || file.head(ExportLines.START.length()).equals(ExportLines.START);
    } catch (InvalidFileException noText) {
      return false;
    }
  }
}
