package io.gramme.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.access.Credentials;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialsTest {

  private static Optional<Credentials> parsed(String... lines) {
    String[] headers = new String[2 * lines.length];
    for (int i = 0; i < lines.length; i++) {
      headers[2 * i] = "authorization";
      headers[2 * i + 1] = lines[i];
    }
    return Credentials.of(Senders.request("GET", "/", headers));
  }

  @Test
  void takesEverythingAfterTheFirstColonAsSecret() {
    assertThat(parsed(Senders.basic("shop:a:b: ä"))).contains(new Credentials("shop", "a:b: ä"));
    assertThat(parsed(Senders.basic("shop:"))).contains(new Credentials("shop", ""));
  }

  @Test
  void ignoresTheCaseOfTheScheme() {
    assertThat(parsed("bAsIc c2hvcDp4")).contains(new Credentials("shop", "x"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "Basic", "Basic ", "Basic !", "Basic c2hvcA==", "Bearer c2hvcDp4", "c2hvcDp4"})
  void returnsNothingForMalformedHeaders(String line) {
    assertThat(parsed(line)).isEmpty();
  }

  @Test
  void returnsNothingForNoneOrTwoHeaders() {
    assertThat(parsed()).isEmpty();
    assertThat(parsed("Basic c2hvcDp4", "Basic c2hvcDp4")).isEmpty();
  }

  @Test
  void keepsSecretsOutOfTexts() {
    assertThat(new Credentials("shop", "hunter2").toString()).doesNotContain("hunter2");
  }
}
