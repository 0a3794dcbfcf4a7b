package io.gramme.config;

import io.gramme.core.model.EditDistance;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The name of a setting as an operator typed it. */
record Spelling(String name) {

  /** The distance to a name with a word more or less, in letters. */
  private static final int OTHER_WORDS = 1;

  /** The distance to a name that is right except for its block. */
  private static final int OTHER_BLOCK = 5;

  /** The same if there is no block at all. */
  private static final int NO_BLOCK = 3;

  /** The name that the operator probably meant. */
  String nearest(Stream<String> names) {
    return names
        .min(
            Comparator.comparingInt(this::distanceToSetting)
                .thenComparingInt(this::distanceTo)
                .thenComparing(Comparator.naturalOrder()))
        .orElseThrow();
  }

  /** Whether one letter is wrong, or the case. */
  boolean isAlmost(String other) {
    return !name.equals(other) && distanceTo(other) <= 1;
  }

  /** The distance in letters, or less for the usual mistakes. */
  private int distanceToSetting(String other) {
    int letters = distanceTo(other);
    if (block(name).equals(block(other)) && hasWordsOf(other)) return OTHER_WORDS;
    if (!last(name).equals(last(other))) return letters;
    return Math.min(letters, block(name).indexOf('.') < 0 ? NO_BLOCK : OTHER_BLOCK);
  }

  private boolean hasWordsOf(String other) {
    List<String> typed = List.of(last(name).split("-"));
    List<String> right = List.of(last(other).split("-"));
    return typed.containsAll(right) || right.containsAll(typed);
  }

  private static String block(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('.')));
  }

  private static String last(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /** The distance in letters, in lower case. */
  private int distanceTo(String other) {
    return EditDistance.between(name.toLowerCase(Locale.ROOT), other);
  }
}
