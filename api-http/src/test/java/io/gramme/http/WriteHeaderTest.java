package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.Refusal;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The header in which a client fixes the time and the name of a write. */
class WriteHeaderTest {

  private static final String KEYS = "/buckets/once/keys/";

  @AutoClose private static final RunningServer SERVER = RunningServer.start();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "1 a",
        "-1 a first",
        "1 x first",
        "1 12345678901 first",
        "1 a second",
        "1234567890123456789 a first",
        "1 a first\nX-Gramme-Write: 1 a first"
      })
  void rejectsInvalidHeader(String text) {
    RawResponse response = put("invalid", text);
    assertThat(response.status()).isEqualTo(400);
    assertThat(get("invalid").status()).isEqualTo(404);
  }

  @Test
  void rejectsHeaderWhenNodeChoosesKey() {
    String post = "POST /buckets/once/keys HTTP/1.1\nContent-Type: a/b\nX-Gramme-Write: 1 a first";
    assertThat(SERVER.send(post + "\n\nmilk").status()).isEqualTo(400);
  }

  @Test
  void namesRequiredTimeInRefusal() {
    SERVER.store.refuse(Key.of("once", "early"), new Refusal.WrongTime(HybridTime.ofMillis(7)));
    RawResponse response = put("early", "1 a first");
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.header("X-Gramme-Write-Time")).isEqualTo("7000");
  }

  @Test
  void tellsTheStoreHowLongAWriteHasWaitedInItsBatch() {
    SERVER.send(
        "POST /buckets/once/batch HTTP/1.1\nX-Gramme-Write: 1 a first\n\n{\"write\":[{\"key\":\"k\",\"value\":1}]}");
    assertThat(SERVER.store.lastOptions.queued()).isPositive();
    put("single", "1 a first");
    assertThat(SERVER.store.lastOptions.queued()).isZero();
  }

  @Test
  void keepsValueThatWasWrittenAfterDeleteBegan() {
    String begun = (System.currentTimeMillis() - 5_000) + "000";
    String key = "/types/siblings" + KEYS + "later HTTP/1.1";
    SERVER.send("PUT " + key + "\nContent-Type: a/b\n\nmilk");
    SERVER.send("DELETE " + key + "\nIf-Match: *\nX-Gramme-Write: " + begun + " a repeat");
    assertThat(SERVER.send("GET " + key).status()).as("value and tombstone").isEqualTo(300);
  }

  @Test
  void asksForNewReadWhenContextIsOlderThanReapedDelete() {
    SERVER.store.refuse(Key.of("once", "reaped"), new Refusal.ContextOutdated());
    assertThat(put("reaped", "1 a first").status()).isEqualTo(412);
  }

  private static RawResponse put(String key, String header) {
    return SERVER.send(
        "PUT "
            + KEYS
            + key
            + " HTTP/1.1\nContent-Type: a/b\nX-Gramme-Write: "
            + header
            + "\n\nmilk");
  }

  private static RawResponse get(String key) {
    return SERVER.send("GET " + KEYS + key + " HTTP/1.1");
  }
}
