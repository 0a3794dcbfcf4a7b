package io.gramme.client;

import java.util.Locale;

/**
 * One term of a value in one index.
 *
 * @param index the name of the index. It ends in {@code _bin} for any bytes, or in {@code _int} for
 *     integers
 * @param term by which a {@link Query} finds the key
 */
public record IndexEntry(String index, Term term) {

  /**
   * Converts the name to lower case, as the nodes do.
   *
   * @throws IllegalArgumentException if the name has another ending
   */
  public IndexEntry {
    index = checkedName(index);
  }

  /** The name of an index in lower case. Rejects an invalid one. */
  static String checkedName(String index) {
    String name = index.toLowerCase(Locale.ROOT);
    if (!isName(name))
      throw new IllegalArgumentException(
          "the name of an index ends in _bin or _int, unlike '" + index + "'");
    return name;
  }

  static boolean isName(String lowerCase) {
    return lowerCase.endsWith("_bin") || lowerCase.endsWith("_int");
  }
}
