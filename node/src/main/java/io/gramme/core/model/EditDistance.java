package io.gramme.core.model;

/** The number of letters to insert, delete or replace to turn a text into another (Levenshtein). */
public final class EditDistance {

  private EditDistance() {}

  /** The distance, in which upper and lower case differ. It is the same in both directions. */
  public static int between(String from, String other) {
    int[] row = new int[other.length() + 1];
    for (int to = 0; to <= other.length(); to++) row[to] = to;
    for (int at = 1; at <= from.length(); at++) {
      int diagonal = row[0];
      row[0] = at;
      for (int to = 1; to <= other.length(); to++) {
        int replaced = diagonal + (from.charAt(at - 1) == other.charAt(to - 1) ? 0 : 1);
        diagonal = row[to];
        row[to] = Math.min(replaced, 1 + Math.min(row[to], row[to - 1]));
      }
    }
    return row[other.length()];
  }
}
