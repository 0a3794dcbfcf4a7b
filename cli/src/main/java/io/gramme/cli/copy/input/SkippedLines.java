package io.gramme.cli.copy.input;

import java.util.Optional;

/** Counts the lines of one kind that are no rows. */
final class SkippedLines {

  private final String ofOne;
  private final String ofSeveral;
  private long count;
  private long first;

  /** The arguments say what such lines do, in the singular and in the plural. */
  SkippedLines(String ofOne, String ofSeveral) {
    this.ofOne = ofOne;
    this.ofSeveral = ofSeveral;
  }

  void add(long line) {
    if (count++ == 0) first = line;
  }

  Optional<String> sentence() {
    if (count == 0) return Optional.empty();
    return Optional.of(
        count == 1
            ? "Line %d %s, and is not imported.".formatted(first, ofOne)
            : "%d lines %s, and are not imported. The first one is line %d."
                .formatted(count, ofSeveral, first));
  }
}
