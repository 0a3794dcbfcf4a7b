package io.gramme.cluster.access;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A level of protection. The constants of each enum are in the order of increasing strictness. */
public interface Level {

  String name();

  /** The name for operators, in lower case. */
  default String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The level with a text; empty if there is none. */
  static <L extends Enum<L> & Level> Optional<L> parse(Class<L> levels, String text) {
    return Arrays.stream(levels.getEnumConstants())
        .filter(level -> level.text().equals(text))
        .findFirst();
  }

  /** The stricter of two levels. */
  static <L extends Enum<L> & Level> L stricter(L a, L b) {
    return a.compareTo(b) >= 0 ? a : b;
  }
}
