package io.gramme.http.exchange;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Optional;

/**
 * A date in the format of HTTP (RFC 9110, section 5.6.7), to the second.
 *
 * @param seconds the time since 1970
 */
public record HttpDate(long seconds) implements Comparable<HttpDate> {

  private static final int CENTURY = 100;
  private static final int MAX_YEARS_AHEAD = 50;

  private static final DateTimeFormatter PREFERRED =
      DateTimeFormatter.ofPattern("EEE, dd MMM uuuu HH:mm:ss 'GMT'", Locale.ENGLISH)
          .withZone(ZoneOffset.UTC);

  /** {@code Sun Nov 6 08:49:37 1994}, the format of the C function {@code asctime}. */
  private static final DateTimeFormatter ASCTIME =
      DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss uuuu", Locale.ENGLISH);

  /** The second that contains {@code millis}. */
  public static HttpDate ofMillis(long millis) {
    return new HttpDate(Math.floorDiv(millis, 1000L));
  }

  /** Parses the three formats of a date. Empty if the text has none of them. */
  public static Optional<HttpDate> parse(String text) {
    return parse(text, Instant.now());
  }

  /**
   * Parses a date.
   *
   * @param now the current time, which determines the century of a two-digit year
   */
  static Optional<HttpDate> parse(String text, Instant now) {
    // Java has no leap seconds. The second before replaces them.
    String date = text.strip().replace(":60 ", ":59 ");
    int comma = date.indexOf(',');
    try {
      if (comma < 0) return Optional.of(at(read(date, ASCTIME)));
      if (comma == 3) return Optional.of(at(read(date, PREFERRED)));
      LocalDateTime limit = LocalDateTime.ofInstant(now, ZoneOffset.UTC).plusYears(MAX_YEARS_AHEAD);
      LocalDateTime latest = read(date, rfc850(limit));
      return Optional.of(at(latest.isAfter(limit) ? latest.minusYears(CENTURY) : latest));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** {@code Sunday, 06-Nov-94 08:49:37 GMT}. The year is at most that of {@code limit}. */
  private static DateTimeFormatter rfc850(LocalDateTime limit) {
    return new DateTimeFormatterBuilder()
        .appendPattern("EEEE, dd-MMM-")
        .appendValueReduced(ChronoField.YEAR, 2, 2, limit.getYear() - CENTURY + 1)
        .appendPattern(" HH:mm:ss 'GMT'")
        .toFormatter(Locale.ENGLISH);
  }

  /** Parses a date and ignores the day of the week, which can be wrong. */
  private static LocalDateTime read(String text, DateTimeFormatter form) {
    return LocalDateTime.from(
        form.withResolverStyle(ResolverStyle.STRICT)
            .withResolverFields(
                ChronoField.YEAR,
                ChronoField.MONTH_OF_YEAR,
                ChronoField.DAY_OF_MONTH,
                ChronoField.HOUR_OF_DAY,
                ChronoField.MINUTE_OF_HOUR,
                ChronoField.SECOND_OF_MINUTE)
            .parse(text));
  }

  private static HttpDate at(LocalDateTime time) {
    return new HttpDate(time.toEpochSecond(ZoneOffset.UTC));
  }

  /** The date in the preferred format, for example {@code Mon, 23 Nov 2026 04:24:24 GMT}. */
  public String text() {
    return PREFERRED.format(Instant.ofEpochSecond(seconds));
  }

  @Override
  public int compareTo(HttpDate other) {
    return Long.compare(seconds, other.seconds);
  }
}
