package io.gramme.cli.files;

import io.gramme.cli.input.InputFile;
import io.gramme.cli.input.InvalidFileException;
import io.gramme.cli.lines.ExportLines;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The file that an export is to create or replace. */
record ExportPath(Path path) {

  private static final Pattern TABLE_NAME =
      Pattern.compile("(?i)\\.(csv|tsv|tab|xlsx?|ods|numbers)(\\.gz)?$");

  /**
   * Requires that the export destroys no other data, and that the name promises no table.
   *
   * @throws IllegalArgumentException with the cause
   */
  void check() {
    if (TABLE_NAME.matcher(path.toString()).find())
      throw new IllegalArgumentException(
          "export writes JSON Lines, and %s is the name of a table. Choose one that ends in .jsonl."
              .formatted(path));
    if (!Files.exists(path)) return;
    if (!Files.isRegularFile(path))
      throw new IllegalArgumentException(
          path + " is no ordinary file. Name one, or omit -o to write to the standard output.");
    if (!isReplaceable())
      throw new IllegalArgumentException(
          path + " exists, and is no export. Choose another name, or delete the file first.");
  }

  private boolean isReplaceable() {
    String first = ExportLines.first();
    try (InputFile file =
        InputFile.open(path.toString(), InputStream.nullInputStream(), Optional.empty())) {
      return file.size() == 0 || file.head(first.length()).equals(first);
    } catch (InvalidFileException noText) {
      return false;
    }
  }
}
