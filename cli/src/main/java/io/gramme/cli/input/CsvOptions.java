package io.gramme.cli.input;

import java.util.List;
import java.util.Optional;

/**
 * The options that decide what a CSV file leaves open.
 *
 * @param separator the character between cells; empty to find it
 * @param headerLine the line with the names of the columns, or 0 for none; empty to find it
 * @param columns names in place of those of the header; empty for none
 * @param isRagged whether rows can lack their last cells, or have more empty ones
 */
public record CsvOptions(
    Optional<Character> separator,
    Optional<Integer> headerLine,
    List<String> columns,
    boolean isRagged) {

  public static final CsvOptions NONE =
      new CsvOptions(Optional.empty(), Optional.empty(), List.of(), false);

  public CsvOptions {
    columns = List.copyOf(columns);
  }
}
