package io.gramme.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.CommandRunner;
import io.gramme.cli.terminal.PemFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("cluster")
class CertificateCommandTest {

  private static final String SERVER = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT = "1.3.6.1.5.5.7.3.2";
  private static final int CURVE_BITS = 256;

  @TempDir private Path folder;

  private final CommandRunner runner = new CommandRunner();

  private int create(String command) {
    Stream<String> place = Stream.of("--dir", folder.resolve("new/certificates").toString());
    return runner.run(
        Stream.concat(Stream.of(("cert " + command).split(" ")), place).toArray(String[]::new));
  }

  private Path file(String name) {
    return folder.resolve("new/certificates").resolve(name);
  }

  private List<X509Certificate> certificates(String name) {
    return new PemFile(file(name)).certificates();
  }

  private static List<String> names(X509Certificate certificate) throws Exception {
    return certificate.getSubjectAlternativeNames().stream()
        .map(each -> each.get(1).toString())
        .toList();
  }

  @Test
  void createsCertificateOfNodeWithItsIdAndAddresses() throws Exception {
    assertThat(create("ca")).as(runner.err()).isZero();
    assertThat(create("node n1 --address h1 10.0.0.11 fe80::1")).as(runner.err()).isZero();
    X509Certificate authority = certificates("ca.pem").get(0);
    X509Certificate node = certificates("nodes/n1/node.pem").get(0);
    node.verify(authority.getPublicKey());
    assertThat(names(node))
        .containsExactly(
            "gramme:node:n1",
            "localhost",
            "127.0.0.1",
            "0:0:0:0:0:0:0:1",
            "h1",
            "10.0.0.11",
            "fe80:0:0:0:0:0:0:1");
    assertThat(node.getExtendedKeyUsage()).containsExactlyInAnyOrder(SERVER, CLIENT);
    assertThat(node.getBasicConstraints()).isNegative();
    assertThat(authority.getBasicConstraints()).isZero();
    assertThat(certificates("nodes/n1/ca.pem")).containsExactly(authority);
    ECPublicKey key = (ECPublicKey) node.getPublicKey();
    assertThat(key.getParams().getCurve().getField().getFieldSize()).isEqualTo(CURVE_BITS);
    PemFile chain = new PemFile(file("nodes/n1/node.pem"));
    assertMatches(new PemFile(file("nodes/n1/node.key")).privateKeyOf(chain), node);
    assertThat(runner.nodes.requests()).isEmpty();
    assertPermissions("rw-------", "ca.key", "nodes/n1/node.key");
    assertPermissions("rw-r--r--", "ca.pem", "nodes/n1/ca.pem", "nodes/n1/node.pem");
    assertPermissions("rwxr-xr-x", "");
  }

  private static void assertMatches(PrivateKey key, X509Certificate certificate) throws Exception {
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(key);
    byte[] signed = signature.sign();
    signature.initVerify(certificate);
    assertThat(signature.verify(signed)).isTrue();
  }

  private void assertPermissions(String expected, String... names) throws IOException {
    for (String name : names)
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file(name))))
          .as(name)
          .isEqualTo(expected);
  }

  @Test
  void createsCertificateOfUserForClientsOnly() throws Exception {
    assertThat(create("ca --days 30")).isZero();
    assertThat(create("user shop")).as(runner.err()).isZero();
    X509Certificate user = certificates("users/shop/user.pem").get(0);
    assertThat(names(user)).containsExactly("gramme:user:shop");
    assertThat(user.getExtendedKeyUsage()).containsExactly(CLIENT);
    assertThat(user.getNotAfter())
        .as("it ends with the CA")
        .isBeforeOrEqualTo(certificates("ca.pem").get(0).getNotAfter());
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa:2048", "ed25519"})
  void signsWithAuthorityOfOpenssl(String algorithm) throws Exception {
    Files.createDirectories(file(""));
    openssl(
        "req -x509 -nodes -subj /O=Shop/CN=Own -keyout ca.key -out ca.pem -newkey " + algorithm);
    assertThat(create("node n1 --address h1")).as(runner.err()).isZero();
    openssl("verify -purpose sslserver -verify_hostname h1 -CAfile ca.pem nodes/n1/node.pem");
  }

  private void openssl(String arguments) throws Exception {
    Process process =
        new ProcessBuilder(("openssl " + arguments).split(" "))
            .directory(file("").toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  @Test
  void replacesKeysOnlyWhenAsked() throws Exception {
    assertThat(create("ca")).isZero();
    String key = Files.readString(file("ca.key"));
    X509Certificate previous = certificates("ca.pem").get(0);
    assertThat(create("ca")).isEqualTo(1);
    assertThat(runner.err()).contains("ca.key exists", "--replace");
    assertThat(Files.readString(file("ca.key"))).isEqualTo(key);
    assertThat(create("ca --replace")).isZero();
    assertThat(certificates("ca.pem")).hasSize(2).endsWith(previous);

    assertThat(create("node n1 --days 2")).isZero();
    assertThat(create("node n1")).isEqualTo(1);
    X509Certificate node = certificates("nodes/n1/node.pem").get(0);
    node.verify(certificates("ca.pem").get(0).getPublicKey());
    assertThat(Duration.between(Instant.now(), node.getNotAfter().toInstant()))
        .isBetween(Duration.ofHours(46), Duration.ofHours(48));
    assertThat(create("node n1 --replace")).isZero();
    assertThat(certificates("nodes/n1/node.pem").get(0)).isNotEqualTo(node);
  }

  @Test
  void keepsNamesOfReplacedCertificate() throws Exception {
    assertThat(create("ca")).isZero();
    assertThat(create("node n1")).isZero();
    assertThat(runner.out()).contains("valid only on loopback");
    assertThat(create("node n1 --replace --address h1 10.0.0.11 fd00::1")).isZero();
    List<String> before = names(certificates("nodes/n1/node.pem").get(0));
    assertThat(create("node n1 --replace --address h1 shop")).isZero();
    assertThat(names(certificates("nodes/n1/node.pem").get(0)))
        .isEqualTo(Stream.concat(before.stream(), Stream.of("shop")).toList());
    assertThat(runner.out()).contains("for h1, 10.0.0.11, fd00::1, shop, which must include");

    Files.writeString(file("nodes/n1/node.pem"), "");
    assertThat(create("node n1 --replace")).isEqualTo(2);
    assertThat(runner.err()).contains("its names are unknown");
  }

  @Test
  void returnsTwoWithNextCommandWhenThereIsNoAuthority() {
    assertThat(create("node n1")).isEqualTo(2);
    assertThat(runner.err()).contains("scripts/gramme cert ca first");
    assertThat(folder.resolve("new")).doesNotExist();
  }

  @Test
  void returnsTwoWhenKeyOfAuthorityIsCut() throws Exception {
    assertThat(create("ca")).isZero();
    Files.writeString(file("ca.key"), "-----BEGIN EC PRIVATE KEY-----\nAA\n");
    assertThat(create("user shop")).isEqualTo(2);
    assertThat(runner.err()).contains("ca.key is cut or damaged", "-----END EC PRIVATE KEY");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "dance",
        "node",
        "user",
        "node a/b",
        "user any",
        "node n1,dns:bank",
        "node n1 --address h_1",
        "node n1 --address h1,uri:gramme:node:n2",
        "node n1 --address 0.0.0.0",
        "node n1 --days 0",
        "node n1 --days many",
        "user shop --address h1",
        "ca n1",
        "ca --address h1"
      })
  void returnsTwoWhenArgumentsAreInvalid(String command) {
    assertThat(create(command)).isEqualTo(2);
    assertThat(runner.err()).isNotBlank().doesNotContain("\tat ");
    assertThat(folder.resolve("new")).doesNotExist();
  }
}
