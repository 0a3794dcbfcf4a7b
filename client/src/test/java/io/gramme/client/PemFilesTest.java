package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.gramme.client.TestAuthority.Issued;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that a client cannot use are reported at once, and never replace usable ones. */
class PemFilesTest {

  @TempDir private static Path folder;
  private static TestAuthority authority;
  private static Issued shop;

  @BeforeAll
  static void issue() {
    authority = TestAuthority.create(folder, "first");
    shop = authority.issue("shop");
  }

  @Test
  void namesTheFileThatIsInvalid() throws IOException {
    rejects(() -> Tls.trusting(folder.resolve("none.pem")), "there is no file", "none.pem");
    rejects(() -> Tls.trusting(folder), "there is no file");
    rejects(() -> Tls.trusting(file("empty.pem", "")), "empty.pem has no certificate");
    rejects(() -> Tls.trusting(shop.key()), "has no certificate");
    rejects(
        () -> Tls.trusting(file("cut.pem", Files.readString(authority.file()).substring(0, 99))),
        "cut.pem");
  }

  @Test
  void explainsKeysThatDoNotFit() throws IOException {
    PemFiles trusting = Tls.trusting(authority.file());
    Path other = authority.issue("other").key();
    rejects(() -> trusting.withCertificate(shop.chain(), other), "does not match");
    Path old = file("old.key", "-----BEGIN EC PRIVATE KEY-----\nMHc=\n");
    rejects(() -> trusting.withCertificate(shop.chain(), old), "old.key is cut");
    Path locked = file("l.key", Files.readString(shop.key()).replace("PRIV", "ENCRYPTED PRIV"));
    rejects(() -> trusting.withCertificate(shop.chain(), locked), "is encrypted", "openssl pkey");
    Path reversed =
        file("r.pem", Files.readString(authority.file()) + Files.readString(shop.chain()));
    rejects(() -> trusting.withCertificate(reversed, shop.key()), "wrong order");
    Path invalid = file("x.key", "-----BEGIN PRIVATE KEY-----\nMHc=\n-----END PRIVATE KEY-----");
    rejects(() -> trusting.withCertificate(shop.chain(), invalid), "x.key");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsFilesAsTheyAreSaved(String encoding) throws IOException {
    List<X509Certificate> chain = Pem.certificates(shop.chain());
    String text = "\uFEFF" + Files.readString(shop.chain()) + Files.readString(shop.key());
    for (String lineEnd : List.of("\r", " \r\n\r\n  ")) {
      Path saved = folder.resolve("saved.pem");
      Files.writeString(saved, text.replaceAll("\\R", lineEnd), Charset.forName(encoding));
      assertThat(Pem.certificates(saved)).isEqualTo(chain);
      assertThat(Pem.key(saved, chain)).isEqualTo(Pem.key(shop.key(), chain));
    }
  }

  @Test
  void readsKeyInSec1AfterItsParameters() throws IOException {
    List<X509Certificate> chain = Pem.certificates(shop.chain());
    BigInteger secret = ((ECPrivateKey) Pem.key(shop.key(), chain)).getS();
    String curve = "06082a8648ce3d030107";
    String text =
        block("EC PARAMETERS", curve)
            + block("EC PRIVATE KEY", "30310201010420%064xa00a%s".formatted(secret, curve));
    assertThat(((ECPrivateKey) Pem.key(file("sec1.key", text), chain)).getS()).isEqualTo(secret);
  }

  private static String block(String label, String hex) {
    String body = Base64.getMimeEncoder().encodeToString(HexFormat.of().parseHex(hex));
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, body, label);
  }

  @Test
  void convertsKeyInPkcs1() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    KeyPair pair = generator.generateKeyPair();
    byte[] pkcs8 = pair.getPrivate().getEncoded();
    byte[] pkcs1 = Arrays.copyOfRange(pkcs8, 26, pkcs8.length);
    assertThat(Pkcs8.of(pkcs1, pair.getPublic()).getEncoded()).isEqualTo(pkcs8);
  }

  @Test
  void keepsThePreviousFilesUntilTheNewOnesAreValid() throws IOException {
    Path copy = file("copy.pem", Files.readString(authority.file()));
    PemFiles files = Tls.trusting(copy);
    SSLContext first = files.context();
    assertThat(files.context()).isSameAs(first);
    Files.writeString(copy, "-----BEGIN CERTIFICATE-----\nhalf");
    await().during(PemFiles.CHECK_EVERY).until(() -> files.context() == first);
    Files.writeString(copy, Files.readString(authority.file()));
    await().until(() -> files.context() != first);
  }

  private interface Use {
    PemFiles open() throws IOException;
  }

  private static void rejects(Use use, String... texts) {
    assertThatIllegalArgumentException().isThrownBy(use::open).withMessageContainingAll(texts);
  }

  private static Path file(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content);
  }
}
