package io.gramme.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Host;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A block of settings. It reads each setting as its type and within its range, and throws a {@link
 * SettingRefusedException} for all else.
 *
 * @param config the whole configuration
 * @param name the name of the block, for example {@code gramme.http}
 */
public record ConfigReader(Config config, String name) {

  /** The highest port number. */
  public static final int MAX_PORT = 65_535;

  /** Longer durations overflow a clock in nanoseconds. */
  private static final Duration LONGEST = Duration.ofDays(36_500);

  /** The scheduler rejects longer delays. */
  private static final Duration LONGEST_DELAY = Duration.ofDays(600);

  /** The whole name of a setting. */
  public String full(String path) {
    return name + "." + path;
  }

  /** Whether a setting has a value. */
  boolean has(String path) {
    return config.hasPath(full(path));
  }

  /** Whether the operator has set it. */
  boolean isOwn(String path) {
    return SettingValue.of(config, full(path)).isOwn();
  }

  /** A text, without the spaces around it. */
  public String text(String path) {
    return read(path, name -> config.getString(name).trim(), "a text");
  }

  /** A list of texts, without the spaces around them. */
  public List<String> texts(String path) {
    return read(
        path,
        name -> config.getStringList(name).stream().map(String::trim).toList(),
        "a list, for example [\"a\", \"b\"]; as an option: -D" + full(path) + ".0=a");
  }

  /** On or off. */
  public boolean flag(String path) {
    return read(path, config::getBoolean, "on or off");
  }

  /** A whole number of at least 1. */
  public int positive(String path) {
    return within(path, 1, Integer.MAX_VALUE);
  }

  /** A whole number in a range. */
  public int within(String path, int min, int max) {
    String range = max == Integer.MAX_VALUE ? "of at least " + min : "from " + min + " to " + max;
    String form = "a whole number " + range;
    double value = read(path, config::getDouble, form);
    if (value != Math.rint(value) || value < min || value > max) throw refused(path, form);
    return (int) value;
  }

  /** A size of at least one byte. */
  public long positiveBytes(String path) {
    return bytes(path, 1, Long.MAX_VALUE);
  }

  /** A size from one byte to the maximum length of an array. */
  public int arrayBytes(String path) {
    return (int) bytes(path, 1, Integer.MAX_VALUE);
  }

  /** The same, or zero. */
  public int arrayBytesOrNone(String path) {
    return (int) bytes(path, 0, Integer.MAX_VALUE);
  }

  /** A size in a range, in bytes. */
  public long bytes(String path, long min, long max) {
    String form =
        "a size of at least "
            + min
            + (max == Long.MAX_VALUE ? "" : " and at most " + max)
            + " bytes, for example 64 KiB";
    return bytes(path, min, max, form);
  }

  /**
   * The same for a setting that needs another example.
   *
   * @param form the valid values, for the error text
   */
  long bytes(String path, long min, long max, String form) {
    long value = read(path, config::getBytes, form);
    if (value < min || value > max) throw refused(path, form);
    return value;
  }

  /** A size of at least {@code min} bytes; {@link HeapFraction#AUTO} is a fraction of the heap. */
  public long bytesOrFraction(String path, HeapFraction fraction, long min) {
    return isAuto(path) ? fraction.ofThisProcess() : bytes(path, min, Long.MAX_VALUE);
  }

  /** Whether a size is {@link HeapFraction#AUTO}. */
  boolean isAuto(String path) {
    return text(path).equals(HeapFraction.AUTO);
  }

  /** A duration of at least a millisecond. */
  public Duration positiveDuration(String path) {
    return duration(path, 1, LONGEST);
  }

  /** A duration of at least a millisecond that a timer can wait. */
  public Duration delay(String path) {
    return duration(path, 1, LONGEST_DELAY);
  }

  /** A duration that may be zero. */
  public Duration durationOrNone(String path) {
    return duration(path, 0, LONGEST);
  }

  /** A duration in a range. */
  Duration duration(String path, long minMillis, Duration max) {
    String form =
        "a duration of at least "
            + minMillis
            + " ms and at most "
            + max.toDays()
            + " days, for example 300ms or 10m";
    Duration value = read(path, config::getDuration, form);
    if (value.isNegative() || value.toMillis() < minMillis || value.compareTo(max) > 0)
      throw refused(path, form);
    return value;
  }

  /** A constant of an enum. Its name has lower case letters and hyphens in the configuration. */
  <E extends Enum<E>> E choice(String path, Class<E> type) {
    return choice(path, text(path), type);
  }

  /** The same for a value from another source. */
  public <E extends Enum<E>> E choice(String path, String text, Class<E> type) {
    String wanted = text.toUpperCase(Locale.ROOT).replace('-', '_');
    return Arrays.stream(type.getEnumConstants())
        .filter(each -> each.name().equals(wanted))
        .findFirst()
        .orElseThrow(() ->
            new SettingRefusedException(
                full(path)
                    + " = "
                    + new Excerpt(text)
                    + origin(path)
                    + " is not one of "
                    + names(type)));
  }

  private static String names(Class<? extends Enum<?>> type) {
    return Arrays.stream(type.getEnumConstants())
        .map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', '-'))
        .collect(Collectors.joining(", "));
  }

  /** A file or a directory. */
  public Path path(String path) {
    String text = text(path);
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw refused(path, "a path");
    }
  }

  /** A host name or an address. */
  public Host host(String path) {
    return as(path, text(path), Host::new);
  }

  /** Hosts with ports, without duplicates. */
  List<Endpoint> endpoints(String path) {
    return texts(path).stream().map(each -> endpoint(path, each)).distinct().toList();
  }

  /** A host and a port. */
  public Endpoint endpoint(String path, String text) {
    return as(path, text, Endpoint::new);
  }

  /** A text, or a part of a setting, as a type whose constructor rejects all other texts. */
  public <T> T as(String path, String text, Function<String, T> type) {
    try {
      return type.apply(text);
    } catch (IllegalArgumentException e) {
      throw new SettingRefusedException(full(path) + ": " + e.getMessage() + origin(path));
    }
  }

  /** Requires that one setting is not above another one. */
  public <T extends Comparable<T>> void requireOrder(
      String lowerPath, T lower, String upperPath, T upper) {
    if (lower.compareTo(upper) > 0)
      throw new SettingRefusedException(
          stated(lowerPath) + " is above " + stated(upperPath) + "; it must not be");
  }

  private <T> T read(String path, Function<String, T> type, String form) {
    try {
      return type.apply(full(path));
    } catch (ConfigException | ArithmeticException e) {
      throw refused(path, form);
    }
  }

  /** The exception for a value of another form than the setting needs. */
  SettingRefusedException refused(String path, String form) {
    return new SettingRefusedException(stated(path) + " is not " + form);
  }

  /** The name, value and origin of a setting, for an error text. */
  String stated(String path) {
    return SettingValue.of(config, full(path)).stated();
  }

  private String origin(String path) {
    return SettingValue.of(config, full(path)).origin();
  }
}
