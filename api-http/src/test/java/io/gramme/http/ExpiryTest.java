package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiryTest {

  private static final String KEYS = "/types/siblings/buckets/fading/keys/";
  private static final String KEEP_EXPIRY = "X-Gramme-Keep-Expiry";
  private static final String HOURLY = "/types/siblings/buckets/hourly";

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
    properties("{\"gramme_expires_in\":3600}");
  }

  private static RawResponse properties(String props) {
    return server.send(
        "PUT "
            + HOURLY
            + "/props HTTP/1.1\nContent-Type: application/json\n\n{\"props\":"
            + props
            + "}");
  }

  private static RawResponse get(String path) {
    return server.send("GET " + path + " HTTP/1.1");
  }

  private static RawResponse put(String path, String headers) {
    return server.send("PUT " + path + " HTTP/1.1\nContent-Type: a/b" + headers + "\n\nmilk");
  }

  private static RawResponse putFor(String path, String seconds) {
    return put(path, "\nX-Gramme-Expires-In: " + seconds);
  }

  private static long secondsLeft(RawResponse response) {
    return Long.parseLong(response.header("X-Gramme-Expires-In"));
  }

  /** Advances the clock of the server. Values of earlier tests expire too. */
  private static void advanceHours(int hours) {
    server.store.advanceClock(Duration.ofHours(hours));
  }

  @Test
  void returnsTombstoneWhenLifetimeHasPassed() {
    putFor(KEYS + "k", "600");
    assertThat(get(KEYS + "k").status()).isEqualTo(200);
    assertThat(secondsLeft(get(KEYS + "k"))).isPositive();
    advanceHours(1);
    RawResponse deleted = get(KEYS + "k");
    assertThat(deleted.status()).isEqualTo(404);
    assertThat(deleted.header("X-Riak-Deleted")).isEqualTo("true");
    assertThat(deleted.header("X-Riak-Vclock")).isNotEmpty();
    assertThat(server.send("DELETE " + KEYS + "k HTTP/1.1").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {KEYS + "kept", "/buckets/fading/keys/kept"})
  void keepsTheExpiryThatAWriteSendsBack(String key) {
    putFor(key, "7200");
    String expiry = get(key).header(KEEP_EXPIRY);
    advanceHours(1);
    for (String condition : List.of("", "\nIf-Match: *")) {
      String seen = "\nX-Riak-Vclock: " + get(key).header("X-Riak-Vclock");
      String kept = "\n" + KEEP_EXPIRY + ": " + expiry;
      assertThat(put(key, seen + kept + condition).status()).isEqualTo(204);
      assertThat(get(key).header(KEEP_EXPIRY)).isEqualTo(expiry);
    }
    assertThat(get(key).find("X-Gramme-Siblings").isPresent()).isEqualTo(key.startsWith(KEYS));
    for (String invalid : List.of("soon", "0", "999999999999999"))
      assertThat(put(key, "\n" + KEEP_EXPIRY + ": " + invalid).status()).isEqualTo(400);
  }

  @Test
  void hasNoExpiryToKeepInBucketWithLifetimeOrBesideEndlessSibling() {
    put(HOURLY + "/keys/sliding", "");
    putFor(KEYS + "mixed", "600");
    put(KEYS + "mixed", "");
    assertThat(get(HOURLY + "/keys/sliding").find(KEEP_EXPIRY)).isEmpty();
    assertThat(get(KEYS + "mixed").find(KEEP_EXPIRY)).isEmpty();
  }

  @Test
  void usesLifetimeOfBucketWhenRequestHasNone() {
    put(HOURLY + "/keys/k", "");
    assertThat(secondsLeft(get(HOURLY + "/keys/k"))).isPositive();
    putFor(HOURLY + "/keys/stays", "0");
    assertThat(get(HOURLY + "/keys/stays").find("X-Gramme-Expires-In")).isEmpty();
    advanceHours(2);
    assertThat(get(HOURLY + "/keys/k").status()).isEqualTo(404);
    assertThat(get(HOURLY + "/keys/stays").status()).isEqualTo(200);
  }

  @Test
  void keepsValueWithoutLifetime() {
    put(KEYS + "stays", "");
    assertThat(get(KEYS + "stays").find("X-Gramme-Expires-In")).isEmpty();
    advanceHours(1_000);
    assertThat(get(KEYS + "stays").body()).isEqualTo("milk");
  }

  @Test
  void treatsExpiredValueAsAbsentInConditions() {
    putFor(KEYS + "cond", "60");
    String tag = get(KEYS + "cond").header("ETag");
    advanceHours(1);
    assertThat(put(KEYS + "cond", "\nIf-Match: " + tag).status()).isEqualTo(412);
    assertThat(put(KEYS + "cond", "\nIf-None-Match: *").status()).isEqualTo(204);
    assertThat(get(KEYS + "cond").status()).isEqualTo(200);
  }

  @Test
  void expiresSiblingsSeparately() {
    putFor(KEYS + "two", "60");
    putFor(KEYS + "two", "36000");
    assertThat(parts()).contains("X-Gramme-Expires-In: ").doesNotContain("X-Riak-Deleted");
    advanceHours(1);
    assertThat(parts()).containsOnlyOnce("X-Riak-Deleted: true");
    advanceHours(10);
    assertThat(get(KEYS + "two").status()).isEqualTo(404);
  }

  private static String parts() {
    return server.send("GET " + KEYS + "two HTTP/1.1\nAccept: multipart/mixed").body();
  }

  @Test
  void returnsLifetimeWithWrittenValue() {
    assertThat(secondsLeft(putFor(KEYS + "body?returnbody=true", "60"))).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "x", "1.5", "", "3153600001", "1, 2", "1\nX-Gramme-Expires-In: 1"})
  void storesNothingWhenLifetimeIsInvalid(String seconds) {
    assertThat(putFor(KEYS + "bad", seconds).status()).isEqualTo(400);
    assertThat(get(KEYS + "bad").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "\"60\"", "1.5", "3153600001", "true", "[null]"})
  void returns400WhenLifetimeOfBucketIsNotInSeconds(String seconds) {
    assertThat(properties("{\"gramme_expires_in\":" + seconds + "}").status()).isEqualTo(400);
  }

  @Test
  void nullRemovesLifetimeOfBucket() {
    String props = "/types/siblings/buckets/null/props";
    String put = "PUT " + props + " HTTP/1.1\nContent-Type: application/json\n\n";
    assertThat(server.send(put + "{\"props\":{\"gramme_expires_in\":9}}").status()).isEqualTo(204);
    assertThat(server.send(put + "{\"props\":{\"gramme_expires_in\":null}}").status())
        .isEqualTo(204);
    assertThat(get(props).body()).contains("\"gramme_expires_in\":0");
  }
}
