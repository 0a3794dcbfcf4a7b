package io.gramme.service.log;

import java.util.Collection;
import java.util.List;

/** One line of the log, and the words that several lines share. */
record Line(boolean isWarning, String text) {

  private static final int MAX_NAMED = 8;

  static Line info(String text) {
    return new Line(false, text);
  }

  static Line warning(String text) {
    return new Line(true, text);
  }

  /** For example "1 hint" or "2 hints". */
  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  static String duration(long millis) {
    long seconds = Math.max(1, Math.round(millis / 1000.0));
    if (seconds < 120) return seconds + " s";
    long minutes = seconds / 60;
    return minutes < 120 ? minutes + " min" : minutes / 60 + " h " + minutes % 60 + " min";
  }

  /** Names only the first items of a long list, so that a large ring has short lines too. */
  static String list(Collection<?> items) {
    List<String> named = items.stream().limit(MAX_NAMED).map(Object::toString).toList();
    int others = items.size() - named.size();
    return String.join(", ", named) + (others == 0 ? "" : " and " + others + " more");
  }
}
