package io.gramme.cli.copy.input;

import java.util.regex.Pattern;

/** Recognizes the cells that a spreadsheet would run. */
public final class Formulas {

  /** Some spreadsheets skip spaces, and accept the full-width forms of the signs. */
  private static final Pattern FORMULA =
      Pattern.compile("[\\s\\h]*+[-=+@\\uFF0D\\uFF1D\\uFF0B\\uFF20]\\s*+\\S");

  private static final Pattern NUMBER =
      Pattern.compile("\\s*+[-+][.,]?\\d[\\d.,]*+([eE][-+]?\\d++)?%?\\s*+");

  private Formulas() {}

  public static boolean isFormula(String cell) {
    return FORMULA.matcher(cell).lookingAt() && !NUMBER.matcher(cell).matches();
  }
}
