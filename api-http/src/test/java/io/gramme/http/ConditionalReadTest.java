package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.http.exchange.HttpDate;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads with conditions, and with plain and compressed responses. */
class ConditionalReadTest {

  private static final String KEY = "/types/siblings/buckets/cond/keys/";
  private static final String GZIP = "\nAccept-Encoding: gzip";
  private static final String LONG_AGO = "Mon, 01 Jan 2001 00:00:00 GMT";
  private static final String TEXT = "All work and no play makes Jack a dull boy.\n".repeat(100);

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
    put("text", "", TEXT);
  }

  private static RawResponse put(String key, String headers, String value) {
    return server.send(
        "PUT " + KEY + key + " HTTP/1.1\nContent-Type: text/plain" + headers + "\n\n" + value);
  }

  private static RawResponse get(String key, String headers) {
    return server.send("GET " + KEY + key + " HTTP/1.1" + headers);
  }

  private static String tag(String key, String headers) {
    return get(key, headers).header("ETag");
  }

  @Test
  void returnsDifferentTagForEachForm() {
    assertThat(tag("text", GZIP)).isNotEqualTo(tag("text", ""));
    put("forms", "", "A");
    put("forms", "", "B");
    assertThat(tag("forms", ""))
        .isNotEqualTo(tag("forms", "\nAccept: multipart/mixed"))
        .isNotEqualTo(tag("forms", "\nAccept: application/json"));
    assertThat(tag("forms", "\nAccept: application/json"))
        .isNotEqualTo(tag("forms", "\nAccept: multipart/mixed"));
  }

  @ParameterizedTest
  @CsvSource({"plain, plain", "plain, gzip", "gzip, plain", "gzip, gzip"})
  void returns304ForTheTagOfEitherForm(String first, String second) {
    String tag = tag("text", "\nAccept-Encoding: " + first);
    for (String sent :
        new String[] {tag, "W/" + tag, "\"a,b\" ,, " + tag, "\"x\"\nIf-None-Match: " + tag}) {
      RawResponse response =
          get("text", "\nAccept-Encoding: " + second + "\nIf-None-Match: " + sent);
      assertThat(response.status()).as(sent).isEqualTo(304);
      assertThat(response.header("ETag")).isEqualTo(tag);
      assertThat(response.header("Vary")).isEqualTo("Accept-Encoding");
      assertThat(response.find("Content-Security-Policy")).isEmpty();
    }
  }

  @Test
  void returnsFormWhoseTagTheClientDoesNotSend() {
    put("other", "", "A");
    put("other", "", "B");
    String list = tag("other", "");
    assertThat(get("other", "\nIf-None-Match: " + list).status()).isEqualTo(304);
    assertThat(get("other", "\nAccept: multipart/mixed\nIf-None-Match: " + list).status())
        .isEqualTo(300);
  }

  @Test
  void rejectsWeakTagsInIfMatch() {
    String tag = tag("text", "");
    assertThat(get("text", "\nIf-Match: " + tag).status()).isEqualTo(200);
    assertThat(get("text", "\nIf-Match: " + tag("text", GZIP)).status()).isEqualTo(200);
    assertThat(get("text", "\nIf-Match: W/" + tag).status()).isEqualTo(412);
    assertThat(get("text", "\nIf-Match: *").status()).isEqualTo(200);
  }

  @Test
  void ignoresDatesWhenTagsArePresent() {
    String tag = tag("text", "");
    assertThat(get("text", "\nIf-Match: " + tag + "\nIf-Unmodified-Since: " + LONG_AGO).status())
        .isEqualTo(200);
    String modified = get("text", "").header("Last-Modified");
    assertThat(get("text", "\nIf-None-Match: \"x\"\nIf-Modified-Since: " + modified).status())
        .isEqualTo(200);
  }

  @Test
  void limitsLastModifiedToDateOfResponse() {
    server.store.advanceClock(Duration.ofHours(2));
    put("future", "", "x");
    server.store.advanceClock(Duration.ofHours(-2));
    long before = seconds(get("text", ""), "Date");
    RawResponse response = get("future", "");
    // A new second can begin while the node builds the response.
    assertThat(seconds(response, "Last-Modified")).isBetween(before, seconds(response, "Date"));
  }

  private static long seconds(RawResponse response, String name) {
    return HttpDate.parse(response.header(name)).orElseThrow().seconds();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\nRange: bytes=0-9", "\nRange: bytes=9999-"})
  void returnsVaryWithAcceptEncoding(String headers) {
    assertThat(get("text", headers).header("Vary")).contains("Accept-Encoding");
    assertThat(server.send("HEAD " + KEY + "text HTTP/1.1" + headers).header("Vary"))
        .contains("Accept-Encoding");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/stats", "/nosuch", "/buckets/b/keys/absent"})
  void returnsVaryWithAccept(String path) {
    assertThat(server.send("GET " + path + " HTTP/1.1\nAccept: application/json").header("Vary"))
        .startsWith("Accept");
    assertThat(server.send("GET " + path + " HTTP/1.1").header("Vary")).startsWith("Accept");
  }
}
