package io.gramme.service.overview.findings;

import java.util.Locale;

/**
 * A number with its noun.
 *
 * @param number not negative
 * @param noun in the singular
 */
record Count(long number, String noun) {

  /** Smaller numbers have no separator. Most are small, and a format needs much longer. */
  private static final int MIN_GROUPED = 1_000;

  /** The verb form for this number. */
  String verb(String singular, String plural) {
    return number == 1 ? singular : plural;
  }

  @Override
  public String toString() {
    String digits = number < MIN_GROUPED ? "" + number : String.format(Locale.ROOT, "%,d", number);
    return digits + " " + noun + (number == 1 ? "" : "s");
  }
}
