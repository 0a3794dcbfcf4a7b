package io.gramme.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpDateTest {

  private static final Instant NOW = Instant.parse("2026-11-23T04:24:24Z");

  private static String read(String text) {
    return HttpDate.parse(text, NOW)
        .map(date -> Instant.ofEpochSecond(date.seconds()).toString())
        .orElse("none");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Sun, 06 Nov 1994 08:49:37 GMT     | 1994-11-06T08:49:37Z",
        "Sunday, 06-Nov-94 08:49:37 GMT    | 1994-11-06T08:49:37Z",
        "Sun Nov  6 08:49:37 1994          | 1994-11-06T08:49:37Z",
        "Wed Nov 16 08:49:37 1994          | 1994-11-16T08:49:37Z",
        "Wednesday, 29-Feb-40 00:00:00 GMT | 2040-02-29T00:00:00Z",
        "Sat, 31 Dec 2016 23:59:60 GMT     | 2016-12-31T23:59:59Z",
        "Fri, 06 Nov 1994 08:49:37 GMT     | 1994-11-06T08:49:37Z"
      })
  void readsAllThreeFormats(String text, String time) {
    assertThat(read(text)).isEqualTo(time);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Monday, 23-Nov-76 04:24:24 GMT    | 2076-11-23T04:24:24Z",
        "Tuesday, 23-Nov-76 04:24:25 GMT   | 1976-11-23T04:24:25Z",
        "Saturday, 01-Jan-77 00:00:00 GMT  | 1977-01-01T00:00:00Z",
        "Friday, 31-Dec-99 23:59:59 GMT    | 1999-12-31T23:59:59Z",
        "Monday, 23-Nov-26 04:24:25 GMT    | 2026-11-23T04:24:25Z"
      })
  void readsTwoDigitYearAsAtMostFiftyYearsAhead(String text, String time) {
    assertThat(read(text)).isEqualTo(time);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "soon",
        "Sun, 31 Feb 2026 08:49:37 GMT",
        "Sun, 06 Nov 1994 08:49:37 CET",
        "Sun, 06 Nov 1994 24:49:37 GMT",
        "Sun, 06-Nov-94 08:49:37 GMT",
        "1994-11-06T08:49:37Z",
        "784111777",
        "Sun, 06 Nov 1994 08:49:37 GMT, Sun, 06 Nov 1994 08:49:37 GMT"
      })
  void returnsNothingForAnyOtherText(String text) {
    assertThat(read(text)).isEqualTo("none");
  }

  @Test
  void writesPreferredFormat() {
    String text = "Sun, 06 Nov 1994 08:49:37 GMT";
    assertThat(HttpDate.parse(text).orElseThrow().text()).isEqualTo(text);
  }
}
