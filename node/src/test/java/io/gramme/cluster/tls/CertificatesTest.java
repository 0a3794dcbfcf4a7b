package io.gramme.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.config.Configuration;
import io.gramme.config.SavedForm;
import io.gramme.config.SettingRefusedException;
import io.gramme.core.model.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509KeyManager;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class CertificatesTest {

  @TempDir static Path issued;
  private static TestAuthority authority;
  private static Path ann;
  private static Path bob;

  @TempDir Path folder;
  @AutoClose private Certificates certificates;

  @BeforeAll
  static void issue() throws IOException {
    authority = TestAuthority.create(Files.createDirectory(issued.resolve("ca")));
    ann = authority.issue(issued.resolve("ann"), "gramme:node:ann");
    bob = authority.issue(issued.resolve("bob"), "gramme:node:bob");
  }

  @BeforeEach
  void open() throws IOException {
    copy(ann, folder);
    certificates = new Certificates(CertificatePaths.in(folder), TestAuthority.LOOPBACK);
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList())
        Files.copy(
            file,
            to.resolve(file.getFileName()),
            StandardCopyOption.REPLACE_EXISTING,
            StandardCopyOption.COPY_ATTRIBUTES);
    }
  }

  /** Reads changed files as the node does, which waits until two checks read the same. */
  private void reload() {
    certificates.check();
    certificates.check();
  }

  private void assertRefused(String reason) {
    assertThatThrownBy(() -> NodeCertificate.of(CertificateFiles.read(CertificatePaths.in(folder))))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageContaining(folder.toString())
        .hasMessageContaining(reason);
    SSLContext before = certificates.context();
    reload();
    assertThat(certificates.context()).isSameAs(before);
  }

  @Test
  void isEmptyWithoutDirectory() {
    assertThat(Certificates.open(ConfigFactory.parseMap(Map.of("gramme.tls.dir", "")))).isEmpty();
  }

  @Test
  void readsNameAndExpiry() {
    assertThat(certificates.name()).isEqualTo("gramme:node:ann");
    assertThat(certificates.expiry()).isAfter(Instant.now().plus(Duration.ofDays(80)));
  }

  @Test
  void identifiesPeerInBothDirections() throws SSLException {
    Certificates peer = new Certificates(CertificatePaths.in(bob), TestAuthority.LOOPBACK);
    Handshake handshake = Handshake.between(certificates.context(), peer.context());
    assertThat(certificates.identity(handshake.client())).contains("gramme:node:bob");
    assertThat(peer.identity(handshake.server())).contains("gramme:node:ann");
    peer.close();
  }

  /** To decrypt the key takes longer than the rest of a handshake. */
  @Test
  void decryptsKeyOnlyOnce() throws GeneralSecurityException {
    CertificateFiles files = CertificateFiles.read(CertificatePaths.in(folder));
    X509KeyManager keys =
        new KeyWithChain(files.key(), files.certificates(files.paths().certificate())).manager();
    assertThat(keys.getPrivateKey(keys.chooseServerAlias("EC", null, null)))
        .isNotNull()
        .isSameAs(keys.getPrivateKey(keys.chooseServerAlias("EC", null, null)));
  }

  @Test
  void keepsPreviousFilesWhenKeyBelongsToOtherCertificate() throws IOException {
    Files.copy(
        bob.resolve("node.key"), folder.resolve("node.key"), StandardCopyOption.REPLACE_EXISTING);
    assertRefused("node.key is not the key of node.pem");
  }

  @Test
  void keepsPreviousFilesWhenCertificateNamesOtherNode() throws IOException {
    SSLContext before = certificates.context();
    copy(bob, folder);
    reload();
    assertThat(certificates.context()).isSameAs(before);
    assertThat(certificates.name()).isEqualTo("gramme:node:ann");
  }

  @Test
  void namesCommandThatDecryptsKey() throws IOException {
    Path key = folder.resolve("node.key");
    Files.writeString(key, Files.readString(key).replace("PRIVATE", "ENCRYPTED PRIVATE"));
    assertRefused("openssl pkey -in " + key);
  }

  @Test
  void namesWrongOrderOfChain() throws IOException {
    Path chain = folder.resolve("node.pem");
    Files.writeString(chain, authority.certificate() + Files.readString(chain));
    assertRefused("node.pem has its certificates in the wrong order");
  }

  @ParameterizedTest
  @EnumSource
  void readsAllFilesAsTheyAreSaved(SavedForm form) throws Exception {
    String own =
        PeerTrust.fingerprint(
            NodeCertificate.of(CertificateFiles.read(CertificatePaths.in(folder))).leaf());
    Files.writeString(folder.resolve("revoked"), "# Stolen\n" + own);
    for (String name : List.of("node.key", "node.pem", "ca.pem", "revoked"))
      Files.write(folder.resolve(name), form.bytesOf(Files.readString(folder.resolve(name))));
    assertThat(
            Certificates.faultIn(CertificatePaths.in(folder), TestAuthority.LOOPBACK, any -> true))
        .get()
        .asString()
        .contains("node.pem is revoked");
    assertThat(
            certificates.withoutFolder(
                Certificates.faultIn(
                        CertificatePaths.in(folder), TestAuthority.LOOPBACK, any -> true)
                    .orElseThrow()))
        .startsWith("${gramme.tls.dir}/node.pem is revoked in ${gramme.tls.dir}/revoked");
  }

  @Test
  void refusesCertificateOfForeignCa() throws IOException {
    TestAuthority other = TestAuthority.create(Files.createDirectory(issued.resolve("other")));
    Files.writeString(folder.resolve("ca.pem"), other.certificate());
    assertRefused("does not lead to a CA in ca.pem");
  }

  @Test
  void refusesCertificateThatIsNotForClients() throws IOException {
    Path server =
        authority.issue(issued.resolve("server"), "gramme:node:ann", "-ext", "eku=serverAuth");
    copy(server, folder);
    assertRefused("node.pem lacks the extended key usage clientAuth");
  }

  @Test
  void refusesInvalidFingerprint() throws IOException {
    Files.writeString(folder.resolve("revoked"), "# stolen\nAB:CD\n");
    assertRefused("AB:CD");
  }

  @Test
  void keepsValidCertificateWhenNewOneIsExpired() throws IOException {
    SSLContext before = certificates.context();
    Path expired =
        authority.issue(
            issued.resolve("old"), "gramme:node:ann", "-startdate", "-3d", "-validity", "1");
    copy(expired, folder);
    reload();
    assertThat(certificates.context()).isSameAs(before);
  }

  @ParameterizedTest
  @CsvSource({"-3d, expired at", "+3d, is not valid before"})
  void refusesPeerOutsideItsValidity(String start, String reason) {
    Certificates peer =
        new Certificates(
            CertificatePaths.in(
                authority.issue(
                    issued.resolve(start),
                    "gramme:node:bob",
                    "-startdate",
                    start,
                    "-validity",
                    "1")),
            TestAuthority.LOOPBACK);
    assertThatThrownBy(() -> Handshake.between(certificates.context(), peer.context()))
        .hasStackTraceContaining("gramme:node:bob " + reason);
    assertThat(peer.fault())
        .get()
        .asString()
        .startsWith(peer.paths().folder() + "/node.pem " + reason);
    assertThat(certificates.fault()).isEmpty();
    peer.close();
  }

  @Test
  void appliesNewCertificateOfSameNode() throws IOException {
    SSLContext before = certificates.context();
    copy(authority.issue(issued.resolve("new"), "gramme:node:ann"), folder);
    certificates.check();
    assertThat(certificates.context()).isSameAs(before);
    certificates.check();
    assertThat(certificates.context()).isNotSameAs(before);
  }

  @Test
  void refusesRevokedPeerAlsoOnOpenConnection() throws Exception {
    Certificates peer = new Certificates(CertificatePaths.in(bob), TestAuthority.LOOPBACK);
    Handshake open = Handshake.between(certificates.context(), peer.context());
    assertThat(certificates.identity(open.client())).isPresent();
    String fingerprint =
        PeerTrust.fingerprint(
            NodeCertificate.of(CertificateFiles.read(CertificatePaths.in(bob))).leaf());
    Files.writeString(folder.resolve("revoked"), "sha256 Fingerprint=" + fingerprint);
    reload();
    assertThat(certificates.identity(open.client())).isEmpty();
    assertThatThrownBy(() -> Handshake.between(certificates.context(), peer.context()))
        .hasStackTraceContaining("gramme:node:bob is revoked");
    peer.close();
  }

  @Test
  void readsFilesUnderNamesOfSettings() throws IOException {
    for (String name : List.of("node.key", "node.pem", "ca.pem"))
      Files.move(folder.resolve(name), folder.resolve("own-" + name));
    Config config =
        ConfigFactory.parseMap(
                Map.of(
                    "dir",
                    folder.toString(),
                    "key-file",
                    "own-node.key",
                    "certificate-file",
                    "own-node.pem",
                    "ca-file",
                    "own-ca.pem"))
            .atPath("gramme.tls")
            .withFallback(Configuration.load());

    try (Certificates renamed = Certificates.open(config).orElseThrow()) {
      assertThat(renamed.name()).isEqualTo(certificates.name());
    }
    assertThatThrownBy(() ->
            Certificates.open(
                ConfigFactory.parseString("gramme.tls.ca-file = /ca.pem").withFallback(config)))
        .hasMessageContainingAll("gramme.tls.ca-file", "without a directory");
  }

  private static Path annAt(String names) throws IOException {
    return authority.issue(Files.createTempDirectory(issued, "ann"), "gramme:node:ann," + names);
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.11, true",
    "H1, true",
    "[fd00::1], true",
    "n1.shop.example, true",
    "localhost, true",
    "10.0.0.12, false",
    "h2, false",
    "shop.example, false",
    "a.n1.shop.example, false"
  })
  void findsWhetherCertificateHasAdvertisedAddress(String host, boolean hasIt) throws IOException {
    Path files = annAt("dns:h1,ip:10.0.0.11,ip:fd00:0:0:0:0:0:0:1,dns:*.shop.example");
    assertThat(
            Certificates.faultIn(CertificatePaths.in(files), new Host(host), any -> true).isEmpty())
        .isEqualTo(hasIt);
  }

  @Test
  void reportsMissingAddressAtStartAndRejectsItInReplacement() throws IOException {
    Config config =
        ConfigFactory.parseMap(
                Map.of(
                    "gramme.tls.dir",
                    folder.toString(),
                    "gramme.http.advertised",
                    "h1:8098",
                    "gramme.artery.host",
                    "127.0.0.1"))
            .withFallback(Configuration.load());
    certificates.close();
    certificates = Certificates.open(config).orElseThrow();
    assertThat(certificates.fault().orElseThrow()).contains("lacks the advertised address h1");
    copy(annAt("dns:h1"), folder);
    reload();
    assertThat(certificates.fault()).isEmpty();
    SSLContext complete = certificates.context();
    copy(annAt("dns:h2"), folder);
    reload();
    assertThat(certificates.context()).isSameAs(complete);
  }
}
