package io.gramme.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.access.Credentials;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestHeadTest {

  private static Credentials parsed(String... lines) {
    String[] headers = new String[2 * lines.length];
    for (int i = 0; i < lines.length; i++) {
      headers[2 * i] = "authorization";
      headers[2 * i + 1] = lines[i];
    }
    return new RequestHead(Senders.request("GET", "/", headers)).credentials();
  }

  @Test
  void takesEverythingAfterTheFirstColonAsSecret() {
    assertThat(parsed(Senders.basic("shop:a:b: ä")))
        .isEqualTo(new Credentials.Given("shop", "a:b: ä"));
    assertThat(parsed(Senders.basic("shop:"))).isEqualTo(new Credentials.Given("shop", ""));
  }

  @Test
  void ignoresTheCaseOfTheScheme() {
    assertThat(parsed("bAsIc c2hvcDp4")).isEqualTo(new Credentials.Given("shop", "x"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "Basic", "Basic ", "Basic !", "Basic c2hvcA==", "Bearer c2hvcDp4", "c2hvcDp4"})
  void detectsMalformedHeaders(String line) {
    assertThat(parsed(line)).isEqualTo(new Credentials.Malformed());
  }

  @Test
  void distinguishesNoHeaderFromTwo() {
    assertThat(parsed()).isEqualTo(Credentials.NONE);
    assertThat(parsed("Basic c2hvcDp4", "Basic c2hvcDp4")).isEqualTo(new Credentials.Malformed());
  }

  @Test
  void keepsSecretsOutOfTexts() {
    assertThat(new Credentials.Given("shop", "hunter2").toString()).doesNotContain("hunter2");
  }
}
