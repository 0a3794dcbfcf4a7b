package io.gramme.core.model;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A convergent data type: clients send operations, and concurrent operations merge without
 * siblings. The order of the constants is part of the disk format.
 */
public enum DataType {
  COUNTER,
  SET,
  GSET,
  MAP,
  HLL,
  /** A text in a map; the latest assignment wins. */
  REGISTER,
  /** A boolean in a map; {@code true} wins. */
  FLAG;

  private static final Map<String, DataType> BY_TEXT =
      Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(DataType::text, it -> it));

  private final String text = name().toLowerCase(Locale.ROOT);

  /** The name in requests, such as {@code gset}. */
  public String text() {
    return text;
  }

  /** Whether a bucket type can have this data type. The others exist only in maps. */
  public boolean isForKeys() {
    return this != REGISTER && this != FLAG;
  }

  /** Whether a field of a map can have this data type. */
  public boolean isForFields() {
    return this != GSET && this != HLL;
  }

  /** Whether a value can contain a total or a sketch, which stands for many updates. */
  public boolean accumulates() {
    return this == COUNTER || this == MAP || this == HLL;
  }

  /** Parses the result of {@link #text}. */
  public static Optional<DataType> parse(String text) {
    return Optional.ofNullable(BY_TEXT.get(text));
  }
}
