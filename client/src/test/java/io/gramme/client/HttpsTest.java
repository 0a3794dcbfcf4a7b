package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.gramme.client.FakeNode.Answer;
import io.gramme.client.TestAuthority.Issued;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with https: certificates of both sides, and rings whose nodes change between schemes. */
class HttpsTest {

  private static final Answer BREAD = Answer.of(200, "bread");

  @TempDir private static Path folder;
  private static TestAuthority authority;
  private static TestAuthority other;
  private static Issued ann;

  private FakeNode node;

  @BeforeAll
  static void issue() {
    authority = TestAuthority.create(folder, "first");
    other = TestAuthority.create(folder, "second");
    ann = authority.issue("ann");
  }

  @AfterEach
  void stop() {
    if (node != null) node.close();
  }

  @Test
  void usesHttpsForTheMembersOfTheRing() {
    FakeNode seed = start(ann);
    try (FakeNode bob = FakeNode.start(ann.server()).answering(BREAD);
        GrammeClient client =
            GrammeClient.connect(
                settings(seed, authority.file())
                    .with(Coordination.CLIENT_DRIVEN)
                    .refreshingEvery(Duration.ofHours(1)))) {
      seed.setRing(
          ("{\"epoch\":1,\"replicas\":1,\"owners\":[\"bob\"],"
                  + "\"nodes\":[{\"id\":\"bob\",\"http\":\"%s\",\"recipient\":\"ring/first\"}]}")
              .formatted(bob.address()));
      assertThat(client.refreshRing().join()).isEqualTo(1);
      assertThat(notes(client).get("monday").value()).contains("bread");
      assertThat(bob.asked).hasSize(1);
      assertThat(seed.asked).isEmpty();
    }
  }

  @Test
  void reusesEncryptedConnection() throws IOException {
    try (TwoSchemeNode node = new TwoSchemeNode(ann.server());
        GrammeClient client =
            GrammeClient.connect(
                settings("https://" + node.address()).with(Tls.trusting(authority.file())))) {
      for (int i = 0; i < 20; i++) {
        notes(client).put("monday", "milk");
        notes(client).get("monday");
      }
      assertThat(node.connections()).isEqualTo(1);
    }
  }

  @Test
  void namesTheFaultOfACertificate() {
    explains(other.issue("ann"), "not from a trusted CA", "Tls.trusting");
    explains(authority.issue("far", "dns:n1.example"), "not for 127.0.0.1");
    explains(
        authority.issue("old", "ip:127.0.0.1", "-startdate", "-9d", "-validity", "2"), "expired");
    explains(authority.issue("early", "ip:127.0.0.1", "-startdate", "+2d"), "not valid yet");
  }

  private void explains(Issued certificate, String... texts) {
    FakeNode wrong = start(certificate);
    fails(settings(wrong, authority.file()), texts);
    assertThat(wrong.asked).isEmpty();
    wrong.close();
  }

  private static void fails(ClientSettings settings, String... texts) {
    try (GrammeClient client = GrammeClient.connect(settings)) {
      assertThatExceptionOfType(UnavailableException.class)
          .isThrownBy(() -> notes(client).put("monday", "milk"))
          .withMessageContainingAll(texts)
          .matches(failure -> !failure.mayHaveSucceeded());
    }
  }

  @Test
  void neverUsesPlainHttpForAnHttpsAddress() throws IOException {
    try (TwoSchemeNode plain = new TwoSchemeNode(ann.server())) {
      plain.restart(false);
      fails(
          settings("https://" + plain.address()).with(Tls.trusting(authority.file())),
          "does not use https");
      assertThat(plain.plain).hasValue(0);
    }
  }

  @Test
  void identifiesItselfWithACertificate() {
    Issued shop = authority.issue("shop");
    Tls tls = Tls.trusting(authority.file()).withCertificate(shop.chain(), shop.key());
    FakeNode server = start(ann);
    try (GrammeClient client =
        GrammeClient.connect(settings("https://" + server.address()).with(tls))) {
      notes(client).put("monday", "milk");
      assertThat(server.certificate).isEqualTo("CN=shop");
    }
  }

  @Test
  void suspectsTheCertificateThatANodeRejects() {
    Issued foreign = other.issue("shop");
    Tls tls = Tls.trusting(authority.file()).withCertificate(foreign.chain(), foreign.key());
    try (GrammeClient client =
        GrammeClient.connect(settings("https://" + start(ann).address()).with(tls))) {
      assertThatExceptionOfType(UnavailableException.class)
          .isThrownBy(() -> notes(client).get("monday"))
          .withMessageContaining("may reject the certificate of this client");
    }
  }

  @Test
  void usesANewCertificateAndANewCaWithoutARestart() throws IOException {
    Path trusted = Files.copy(authority.file(), folder.resolve("trusted.pem"));
    TwoSchemeNode before = new TwoSchemeNode(ann.server());
    try (before;
        TwoSchemeNode after = new TwoSchemeNode(other.issue("bob").server());
        GrammeClient client =
            GrammeClient.connect(
                settings("https://" + before.address(), "https://" + after.address())
                    .with(Tls.trusting(trusted)))) {
      for (int i = 0; i < 9; i++) notes(client).put("monday", "milk");
      assertThat(after.encrypted).hasValue(0);
      Files.copy(other.file(), trusted, StandardCopyOption.REPLACE_EXISTING);
      await()
          .untilAsserted(() -> {
            int last = before.encrypted.get();
            for (int i = 0; i < 9; i++) notes(client).put("monday", "milk");
            assertThat(before.encrypted).hasValue(last);
          });
      assertThat(after.encrypted).hasPositiveValue();
    }
  }

  @Test
  void followsANodeFromHttpToHttpsAndBackWithoutAFailure() throws IOException {
    try (TwoSchemeNode changing = new TwoSchemeNode(ann.server());
        GrammeClient client =
            GrammeClient.connect(
                settings(changing.address()).with(Tls.trusting(authority.file())))) {
      notes(client).put("monday", "milk");
      assertThat(changing.encrypted).hasValue(0);
      changing.requireHttps(true);
      for (int i = 0; i < 3; i++) notes(client).put("monday", "milk");
      assertThat(changing.encrypted).hasValue(3);
      assertThat(changing.plain).as("the first write was repeated over https").hasValue(2);
      assertThat(client.stats().retries()).isZero();
      changing.requireHttps(false);
      changing.restart(false);
      notes(client).put("monday", "milk");
      assertThat(changing.plain).hasValue(3);
    }
  }

  @Test
  void explainsThatANodeWithoutHttpsInItsAddressRequiresATrustedCa() throws IOException {
    try (TwoSchemeNode changing = new TwoSchemeNode(ann.server())) {
      changing.requireHttps(true);
      fails(settings(changing.address()), "not from a trusted CA");
    }
  }

  @Test
  void blindWriteUsesAnotherNodeWhenAHandshakeDoesNotEnd() throws IOException {
    CountDownLatch end = new CountDownLatch(1);
    Timeouts timeouts =
        new Timeouts(Duration.ofSeconds(1), Duration.ofMinutes(1), Duration.ofMinutes(4));
    FakeNode working = start(ann);
    try (RawNode silent = RawNode.start(connection -> awaitEnd(end));
        GrammeClient client =
            GrammeClient.connect(
                settings("https://" + silent.address(), "https://" + working.address())
                    .with(Tls.trusting(authority.file()))
                    .with(timeouts))) {
      int writes = 0;
      for (; silent.connections() == 0; writes++) notes(client).put("monday", "milk");
      assertThat(working.asked).hasSize(writes);
    } finally {
      end.countDown();
    }
  }

  private static void awaitEnd(CountDownLatch end) throws IOException {
    try {
      end.await();
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  private FakeNode start(Issued certificate) {
    node = FakeNode.start(certificate.server()).answering(FakeNode.DONE);
    return node;
  }

  private static ClientSettings settings(FakeNode node, Path trusted) {
    return settings("https://" + node.address()).with(Tls.trusting(trusted));
  }

  private static ClientSettings settings(String... seeds) {
    return ClientSettings.of(seeds)
        .with(Coordination.SERVER_DRIVEN)
        .with(Hedging.OFF)
        .with(new Backoff(Duration.ofMillis(1), Duration.ofMillis(2), 4))
        .with(new Timeouts(Duration.ofMinutes(1), Duration.ofMinutes(1), Duration.ofMinutes(2)));
  }

  private static Bucket<String> notes(GrammeClient client) {
    return client.bucket("notes", Codec.text());
  }
}
