package io.gramme.cli.copy.files;

import com.google.common.base.Ascii;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Excerpt;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A column whose cells are the terms of an index.
 *
 * @param name the name of the index, which a header of HTTP can contain
 */
record IndexColumn(String column, String name) {

  /** pandas writes 7.0 in a column with empty cells. Three zeros can be a group of thousands. */
  private static final Pattern WHOLE_NUMBER = Pattern.compile("(-?[0-9]+)\\.00?");

  private static final Pattern WITH_EXPONENT =
      Pattern.compile("-?[0-9]\\.[0-9]{1,40}[eE]\\+?[0-9]{1,2}");

  /**
   * Parses {@code COLUMN}, {@code COLUMN:KIND} or {@code COLUMN:NAME_KIND}.
   *
   * @param kinds those that the option permits, such as {@code bin}
   */
  static IndexColumn parse(String option, String text, List<String> kinds) {
    int colon = text.lastIndexOf(':');
    String column = colon < 0 ? text : text.substring(0, colon);
    String kind = colon < 0 ? "bin" : Ascii.toLowerCase(text.substring(colon + 1));
    boolean isNamed = !kinds.contains(kind);
    String name = isNamed ? kind : Ascii.toLowerCase(column.strip()).replace(' ', '_') + "_" + kind;
    if (column.isBlank() || kinds.stream().noneMatch(it -> name.endsWith("_" + it)))
      throw new IllegalArgumentException(
          "%s needs COLUMN, COLUMN:KIND or COLUMN:NAME_KIND, not '%s'. Its kinds are %s"
              .formatted(option, new Excerpt(text), String.join(", ", kinds)));
    if (!name.matches("[a-z0-9_.-]+"))
      throw new IllegalArgumentException(
          "the name of an index has only a-z, 0-9, _, - and dots. Choose one: %s '%s:NAME%s'"
              .formatted(option, new Excerpt(column), name.substring(name.lastIndexOf('_'))));
    return new IndexColumn(column, name);
  }

  /** The term for the text of a cell. */
  String termOf(String text) {
    if (!Attributes.hasIntegers(name)) return text;
    if (WITH_EXPONENT.matcher(text).matches()) return exactInteger(text).orElse(text);
    Matcher number = WHOLE_NUMBER.matcher(text);
    return number.matches() ? number.group(1) : text;
  }

  /** A spreadsheet drops digits in 1.23E+11, so only a text with all of them counts. */
  private static Optional<String> exactInteger(String text) {
    return Optional.of(new BigDecimal(text))
        .filter(it -> it.scale() >= 0 && it.stripTrailingZeros().scale() <= 0)
        .map(it -> it.toBigInteger().toString());
  }
}
