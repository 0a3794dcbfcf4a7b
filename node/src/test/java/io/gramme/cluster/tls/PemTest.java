package io.gramme.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.config.SavedForm;
import io.gramme.core.model.Blob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PemTest {

  private static final Path FILE = Path.of("some.pem");
  private static final String P256 = "06082a8648ce3d030107";

  @TempDir private static Path folder;
  private static String authority;
  private static String certificate;
  private static String key;

  @BeforeAll
  static void issue() throws IOException {
    TestAuthority.create(folder).issue(folder.resolve("ann"), "gramme:node:ann");
    authority = Files.readString(folder.resolve("ann/ca.pem"));
    certificate = Files.readString(folder.resolve("ann/node.pem"));
    key = Files.readString(folder.resolve("ann/node.key"));
  }

  private static Pem pem(String text) {
    return Pem.of(FILE, Blob.utf8(text));
  }

  private static String block(String label, byte[] bytes) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(label, Base64.getMimeEncoder().encodeToString(bytes), label);
  }

  private static KeyPair pair(String algorithm, int bits) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits);
    return generator.generateKeyPair();
  }

  @ParameterizedTest
  @EnumSource
  void readsFileAsItIsSaved(SavedForm form) {
    Pem saved = Pem.of(FILE, Blob.wrap(form.bytesOf(certificate + authority + key)));
    assertThat(saved.certificates())
        .hasSize(2)
        .isEqualTo(pem(certificate + authority).certificates());
    assertThat(saved.privateKeyOf(saved)).isEqualTo(pem(key).privateKey());
  }

  @Test
  void readsFilesThatWereJoinedOrLostTheirLineEnds() {
    assertThat(pem("\uFEFF" + certificate.strip() + "\uFEFF" + authority).certificates())
        .hasSize(2);
    assertThat(pem((certificate + authority).replaceAll("\\R", " ")).certificates()).hasSize(2);
  }

  @Test
  void doesNotTrustCertificateInComment() {
    assertThat(pem(authority.replaceAll("(?m)^", "# ") + certificate).certificates())
        .isEqualTo(pem(certificate).certificates());
  }

  @Test
  void readsBinaryCertificate() throws GeneralSecurityException {
    X509Certificate expected = pem(authority).certificates().get(0);
    assertThat(Pem.of(FILE, Blob.wrap(expected.getEncoded())).certificates())
        .containsExactly(expected);
  }

  @Test
  void readsKeyInPkcs1() throws GeneralSecurityException {
    byte[] pkcs8 = pair("RSA", 1024).getPrivate().getEncoded();
    byte[] pkcs1 = Arrays.copyOfRange(pkcs8, 26, pkcs8.length);
    assertThat(pem(block("RSA PRIVATE KEY", pkcs1)).privateKey().getEncoded()).isEqualTo(pkcs8);
  }

  /** The bytes are those of {@code openssl ecparam -genkey}. */
  @Test
  void readsKeyInSec1AfterItsParameters() throws GeneralSecurityException {
    KeyPair pair = pair("EC", 256);
    ECPrivateKey expected = (ECPrivateKey) pair.getPrivate();
    var point = ((ECPublicKey) pair.getPublic()).getW();
    String sec1 =
        "30770201010420%064xa00a%sa14403420004%064x%064x"
            .formatted(expected.getS(), P256, point.getAffineX(), point.getAffineY());
    String text =
        block("EC PARAMETERS", HexFormat.of().parseHex(P256))
            + block("EC PRIVATE KEY", HexFormat.of().parseHex(sec1));
    ECPrivateKey read = (ECPrivateKey) pem(text).privateKey();
    assertThat(read.getS()).isEqualTo(expected.getS());
    assertThat(read.getParams().getCurve()).isEqualTo(expected.getParams().getCurve());
  }

  @ParameterizedTest
  @CsvSource({
    "ENCRYPTED PRIVATE KEY, AAAA, is encrypted with a password. Decrypt it: openssl pkey",
    "RSA PRIVATE KEY, 'Proc-Type: 4,ENCRYPTED DEK-Info: AES-256-CBC,00 AAAA', is encrypted",
    "OPENSSH PRIVATE KEY, AAAA, only OPENSSH PRIVATE KEY",
    "PUBLIC KEY, AAAA, 'has no private key in PEM format, only PUBLIC KEY'",
    "EC PRIVATE KEY, MHcCAQE=, has a damaged key",
    "PRIVATE KEY, A, is cut or damaged"
  })
  void namesCauseOfUnusableKey(String label, String body, String cause) {
    Pem pem = pem("-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, body, label));
    assertThatThrownBy(pem::privateKey)
        .hasMessageStartingWith(FILE + " ")
        .hasMessageContaining(cause);
  }

  @Test
  void refusesFileWhoseLastCertificateIsCut() {
    assertThatThrownBy(pem(certificate + authority.substring(0, 99))::certificates)
        .hasMessageContainingAll(FILE + " is cut or damaged", "-----END CERTIFICATE");
  }

  @Test
  void namesWrongOrderOfChain() {
    assertThatThrownBy(() -> pem(key).privateKeyOf(pem(authority + certificate)))
        .hasMessageContainingAll("wrong order", "position 2");
  }
}
