package io.gramme.cli.terminal;

import java.util.Locale;

/**
 * A number that is formatted with a unit.
 *
 * @param value bytes or seconds, not negative
 */
public record Quantity(long value) {

  private static final int STEP = 1_000;
  private static final int TEN = 10;
  private static final long SECONDS_PER_MINUTE = 60;
  private static final long MINUTES_PER_HOUR = 60;
  private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB"};

  /** Formats bytes with two or three digits. */
  public String bytes() {
    double scaled = value;
    int unit = 0;
    while (scaled >= STEP && unit < UNITS.length - 1) {
      scaled /= STEP;
      unit++;
    }
    String format = unit > 0 && scaled < TEN ? "%.1f %s" : "%.0f %s";
    return String.format(Locale.ROOT, format, scaled, UNITS[unit]);
  }

  /** Formats seconds in at most two units. */
  public String time() {
    long minutes = value / SECONDS_PER_MINUTE;
    if (minutes == 0) return value + " s";
    if (minutes < MINUTES_PER_HOUR) return minutes + " min " + value % SECONDS_PER_MINUTE + " s";
    return minutes / MINUTES_PER_HOUR + " h " + minutes % MINUTES_PER_HOUR + " min";
  }
}
