package io.gramme.cli.copy.input;

import java.util.BitSet;

/**
 * Follows the quotes and escapes of one row, character by character. Unlike the parser, it finds
 * the end of a row without keeping its text.
 */
final class CsvPlace {

  private enum State {
    BEFORE_CELL,
    IN_CELL,
    IN_QUOTES,
    BEHIND_QUOTE
  }

  private final CsvDialect dialect;
  private final BitSet quoted = new BitSet();
  private State state = State.BEFORE_CELL;
  private boolean isEscaped;
  private int column;

  CsvPlace(CsvDialect dialect) {
    this.dialect = dialect;
  }

  /** Moves behind a character, and returns whether that ends the row. */
  boolean endsAt(char c) {
    boolean isQuote = c == '"' && dialect.hasQuotes();
    if (isEscaped) {
      isEscaped = false;
    } else if (c == '\\' && dialect.hasEscapes()) {
      isEscaped = true;
      if (state != State.IN_QUOTES) state = State.IN_CELL;
    } else if (state == State.IN_QUOTES) {
      if (isQuote) state = State.BEHIND_QUOTE;
    } else if (c == '\n' || c == '\r') {
      return true;
    } else if (c == dialect.separator()) {
      state = State.BEFORE_CELL;
      column = Math.min(column + 1, InputLimits.COLUMNS);
    } else if (isQuote && state != State.IN_CELL) {
      state = State.IN_QUOTES;
      quoted.set(column);
    } else if (state != State.BEFORE_CELL || c > ' ' || !dialect.isPadded()) {
      state = State.IN_CELL;
    }
    return false;
  }

  /** The columns whose cells begin with a quote. */
  BitSet quoted() {
    return quoted;
  }

  boolean hasTooManyCells() {
    return column == InputLimits.COLUMNS;
  }
}
