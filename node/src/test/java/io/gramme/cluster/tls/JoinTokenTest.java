package io.gramme.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.model.Endpoint;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinTokenTest {

  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  private final RingKeys keys = RingKeys.create();
  private final JoinToken token = JoinToken.create(keys.signing(), new Endpoint("h1:8098"), NOW);

  @ParameterizedTest
  @ValueSource(strings = {"h1:8098", "10.0.0.11:8098", "[2001:db8::7]:8098"})
  void findsTokenInOutputOfCommand(String address) {
    JoinToken made = JoinToken.create(keys.signing(), new Endpoint(address), NOW);
    String output = "Run this:\r\n  gramme start --join '" + made.text() + "'\r\nThen: create";

    assertThat(JoinToken.parse(output)).isEqualTo(made);
  }

  @Test
  void isValidForOneDay() {
    Instant end = NOW.plus(JoinToken.LIFETIME);

    assertThat(token.objection(keys, end)).isEmpty();
    assertThat(token.objection(keys, end.plusSeconds(1)))
        .hasValue("the token has expired at 2027-01-02T00:00:00Z");
  }

  @Test
  void rejectsEachCutTokenWithoutRepeatingIt() {
    String text = token.text();
    for (int length = 0; length < text.length(); length++) {
      String cut = text.substring(0, length);
      assertThatThrownBy(() -> JoinToken.parse(cut))
          .hasMessageContaining("cut or mistyped")
          .hasMessageNotContaining("h1:8098");
    }
  }

  /** That includes a later expiry, and another address. */
  @Test
  void rejectsEachChangedCharacter() {
    for (int at = JoinToken.PREFIX.length(); at < token.text().length(); at++) {
      char[] text = token.text().toCharArray();
      if (text[at] == ':') continue;
      text[at] = text[at] == '1' ? '2' : '1';
      assertThat(JoinToken.parse(new String(text)).objection(keys, NOW))
          .as("character %d", at)
          .hasValue("the token is mistyped, or belongs to another ring key");
    }
  }

  @Test
  void endsWithItsKey() {
    assertThat(token.objection(keys.next().next(), NOW)).isEmpty();
    assertThat(token.objection(keys.next().next().next(), NOW)).isPresent();
  }

  @Test
  void acceptsOnlyNodeOfItsKeyAsServer() throws GeneralSecurityException {
    CertificateSubject node = CertificateSubject.node("n1", List.of());

    assertThat(token.isOfIssuer(certificate(keys.signing(), node))).isTrue();
    assertThat(token.isOfIssuer(certificate(RingKey.create(), node))).isFalse();
    assertThat(token.isOfIssuer(certificate(keys.signing(), CertificateSubject.user("shop"))))
        .isFalse();
  }

  @Test
  void keepsSecretsOutOfLogs() {
    assertThat(token + " " + keys + " " + keys.document())
        .doesNotContain(keys.signing().text(), token.text().substring(token.text().length() - 16));
  }

  private static X509Certificate certificate(RingKey key, CertificateSubject subject)
      throws GeneralSecurityException {
    return key.certify(subject, Issuer.newKeyPair(), NOW).chain().get(0);
  }
}
