package io.gramme.cli.copy.input;

import java.util.List;
import java.util.Optional;

/**
 * The options that decide what a CSV file leaves open.
 *
 * @param separator the character between cells; empty to find it
 * @param headerLine the line with the names of the columns, or 0 for none; empty to find it
 * @param columns names in place of those of the header; empty for none
 * @param isRagged whether rows can lack their last cells, or have more empty ones
 * @param hasQuotes whether quotes enclose cells; empty to assume it unless the file suggests
 *     otherwise
 * @param hasEscapes whether a backslash escapes; empty to deny it unless the file suggests
 *     otherwise
 * @param isPadded whether spaces outside quotes are decoration; empty to follow the header
 * @param missing the text of a missing value
 */
public record CsvOptions(
    Optional<Character> separator,
    Optional<Integer> headerLine,
    List<String> columns,
    boolean isRagged,
    Optional<Boolean> hasQuotes,
    Optional<Boolean> hasEscapes,
    Optional<Boolean> isPadded,
    Optional<String> missing) {

  public CsvOptions {
    columns = List.copyOf(columns);
  }

  /** The dialect with what the header shows, where no option decides. */
  CsvDialect dialect(char found, boolean isHeaderPadded) {
    boolean escapes = hasEscapes.orElse(false);
    return new CsvDialect(
        found,
        isPadded.orElse(isHeaderPadded),
        hasQuotes.orElse(true),
        escapes,
        escapes ? Optional.of(missing.orElse(EscapedText.MISSING)) : missing);
  }
}
