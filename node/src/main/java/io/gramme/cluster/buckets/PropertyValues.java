package io.gramme.cluster.buckets;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The values of properties, as in JSON: texts, numbers, booleans, lists and maps.
 *
 * <p>Journals and messages can hold each value that passes {@link #flawIn}, and read it back equal.
 */
final class PropertyValues {

  /** The serializer of journals may not read longer names. */
  static final int MAX_NAME_CHARACTERS = 1_024;

  private static final int BYTES_PER_VALUE = 16;

  private PropertyValues() {}

  /** A reason why a value cannot be stored. */
  enum Flaw {
    NULL("not_a_value", "no null, which would read as absent"),
    TEXT("not_text", "Unicode text without unpaired surrogates"),
    NUMBER("out_of_range", "numbers from -1.79e308 to 1.79e308"),
    NAME("name_too_long", "names of at most " + MAX_NAME_CHARACTERS + " characters");

    private final String code;
    private final String permitted;

    Flaw(String code, String permitted) {
      this.code = code;
      this.permitted = permitted;
    }

    String code() {
      return code;
    }

    String permitted() {
      return permitted;
    }
  }

  /** The first flaw of a named value, at any depth. */
  static Optional<Flaw> flawIn(String name, Object value) {
    if (name.length() > MAX_NAME_CHARACTERS) return Optional.of(Flaw.NAME);
    return isText(name) ? flawIn(value) : Optional.of(Flaw.TEXT);
  }

  private static Optional<Flaw> flawIn(Object value) {
    if (value == null) return Optional.of(Flaw.NULL);
    if (value instanceof String text)
      return isText(text) ? Optional.empty() : Optional.of(Flaw.TEXT);
    if (value instanceof Double number)
      return Double.isFinite(number) ? Optional.empty() : Optional.of(Flaw.NUMBER);
    if (value instanceof List<?> list)
      return list.stream().flatMap(each -> flawIn(each).stream()).findFirst();
    if (value instanceof Map<?, ?> map)
      return map.entrySet().stream()
          .flatMap(each -> flawIn(String.valueOf(each.getKey()), each.getValue()).stream())
          .findFirst();
    return Optional.empty();
  }

  /** Whether a text has no unpaired surrogates, which have no UTF-8 form. */
  private static boolean isText(String text) {
    return text.codePoints()
        .noneMatch(point -> point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE);
  }

  /** The memory that a value takes, about. */
  static int bytesOf(Object value) {
    int bytes = BYTES_PER_VALUE;
    if (value instanceof String text) {
      bytes += text.length();
    } else if (value instanceof List<?> list) {
      for (Object each : list) bytes += bytesOf(each);
    } else if (value instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> each : map.entrySet())
        bytes += String.valueOf(each.getKey()).length() + bytesOf(each.getValue());
    }
    return bytes;
  }
}
