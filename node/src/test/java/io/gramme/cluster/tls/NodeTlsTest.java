package io.gramme.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.liveness.Peers;
import io.gramme.config.SettingRefusedException;
import io.gramme.core.model.NodeId;
import io.gramme.documents.Documents;
import io.gramme.documents.NodeSelf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeTlsTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final RingLevel ACCEPT = new RingLevel(NodeLevel.ACCEPT, 8);
  private static final RingLevel NEWER = new RingLevel(NodeLevel.REQUIRE, 9);

  @TempDir static Path issued;
  private static TestAuthority authority;
  private static Certificates ann;
  private static Certificates bob;
  private static Certificates cat;

  @TempDir Path data;
  @AutoClose private NodeTls tls;

  @BeforeAll
  static void issue() {
    authority = TestAuthority.create(issued);
    ann =
        new Certificates(
            CertificatePaths.in(authority.issue(issued.resolve("ann"), "gramme:node:ann")),
            TestAuthority.LOOPBACK);
    bob =
        new Certificates(
            CertificatePaths.in(authority.issue(issued.resolve("bob"), "gramme:node:bob")),
            TestAuthority.LOOPBACK);
    cat =
        new Certificates(
            CertificatePaths.in(authority.issue(issued.resolve("cat"), "gramme:node:cat")),
            TestAuthority.LOOPBACK);
  }

  @BeforeEach
  void open() {
    tls = new NodeTls(ann, data, false);
  }

  /** A ring of ann and bob. */
  private static final NodeTls.Membership RING =
      new NodeTls.Membership() {
        @Override
        public boolean isAccepted(NodeId node) {
          return node.equals(ANN) || node.equals(BOB);
        }

        @Override
        public boolean isOfAnotherRing(NodeSelf node) {
          return node.ringRoot().isPresent();
        }

        @Override
        public Peers members() {
          return new Peers(Map.of(BOB, new Peers.Peer(BOB, "pekko://gramme@bob:1", true)));
        }
      };

  private static SSLSession sessionWith(Certificates peer) {
    return TestAuthority.session(ann, peer);
  }

  private static NodeSelf self(String id) {
    return self(id, NEWER);
  }

  private static NodeSelf self(String id, RingLevel level) {
    TlsReport report =
        new TlsReport(level, "gramme:node:" + id, Instant.now(), 0, 1, Optional.empty(), false);
    return Documents.read(
        Documents.tree(Map.of("id", id, "tls", report.document())), NodeSelf.class);
  }

  @Test
  void refusesCertificateOfOtherNode() {
    assertThatThrownBy(() -> tls.begin(BOB, RING))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageContaining("gramme:node:ann");
  }

  @Test
  void acceptsEachNodeUntilRingIsKnown() {
    SSLSession session = sessionWith(cat);
    assertThat(tls.objection(session)).isEmpty();
    tls.begin(ANN, RING);
    assertThat(tls.objection(session)).hasValueSatisfying(it -> assertThat(it).contains("cat"));
    assertThat(tls.objection(sessionWith(bob))).isEmpty();
  }

  @Test
  void refusesCertificateOfUser() throws GeneralSecurityException, SSLException {
    CertificateFiles files =
        CertificateFiles.read(
            CertificatePaths.in(authority.issue(issued.resolve("shop"), "gramme:user:shop")));
    SSLContext user = SSLContext.getInstance("TLS");
    user.init(
        new KeyManager[] {
          new KeyWithChain(files.key(), files.certificates(files.paths().certificate())).manager()
        },
        new TrustManager[] {new PeerTrust(files, untrusted -> {})},
        null);
    assertThat(tls.objection(Handshake.between(user, ann.context()).server()))
        .contains("gramme:user:shop is not a node");
  }

  @Test
  void namesPeerWithoutCertificate() throws GeneralSecurityException, SSLException {
    SSLContext anonymous = SSLContext.getInstance("TLS");
    PeerTrust trust = new PeerTrust(CertificateFiles.read(ann.paths()), untrusted -> {});
    anonymous.init(new KeyManager[0], new TrustManager[] {trust}, null);
    SSLEngine server = ann.context().createSSLEngine();
    server.setWantClientAuth(true);
    assertThat(tls.objection(Handshake.between(anonymous, server).server()))
        .contains("the peer has sent no certificate of a CA in " + ann.authorities());
  }

  @Test
  void reportsFilesOfAnotherCaUntilOnePeerHasTheSame() throws IOException {
    TestAuthority other = TestAuthority.create(Files.createDirectory(issued.resolve("other")));
    Path files = other.issue(issued.resolve("foreign"), "gramme:node:ann");
    try (Certificates foreign =
            new Certificates(CertificatePaths.in(files), TestAuthority.LOOPBACK);
        Certificates friend =
            new Certificates(
                CertificatePaths.in(other.issue(issued.resolve("b"), "gramme:node:bob")),
                TestAuthority.LOOPBACK);
        NodeTls own = new NodeTls(foreign, data, false)) {
      own.begin(ANN, RING);
      assertThatThrownBy(() -> Handshake.between(foreign.context(), cat.context()));
      assertThat(own.fault()).as("cat is no member").isEmpty();
      assertThatThrownBy(() -> Handshake.between(foreign.context(), bob.context()));
      Handshake.between(foreign.context(), foreign.context());
      assertThat(own.fault())
          .get()
          .asString()
          .contains(files + "/node.pem is of another CA", "gramme:node:bob is not signed");
      Handshake.between(foreign.context(), friend.context());
      assertThat(own.fault()).isEmpty();
    }
    Files.writeString(files.resolve("ca.pem"), other.certificate() + authority.certificate());
    try (Certificates trusting =
            new Certificates(CertificatePaths.in(files), TestAuthority.LOOPBACK);
        NodeTls own = new NodeTls(trusting, data, false)) {
      assertThatThrownBy(() -> Handshake.between(trusting.context(), bob.context()));
      assertThat(own.fault()).get().asString().contains("gramme:node:bob does not have its CA");
    }
  }

  @Test
  void adoptsNewerLevelOfMember() {
    tls.begin(ANN, RING);
    tls.receive(sessionWith(bob), self("bob"));
    assertThat(tls.level()).isEqualTo(NEWER);
    assertThat(tls.report(BOB)).isPresent();
    assertThat(new RingLevelFile(data).read()).isEqualTo(NEWER);
  }

  @Test
  void ignoresLevelOfNodeThatIsNoMember() {
    tls.begin(ANN, RING);
    tls.receive(sessionWith(cat), self("cat"));
    assertThat(tls.level()).isNotEqualTo(NEWER);
  }

  @Test
  void ignoresLevelOfAnotherRing() {
    tls.begin(ANN, RING);
    var fields = Map.of("id", "bob", "ring_root", "other", "tls", self("bob").tls().orElseThrow());
    tls.receive(sessionWith(bob), Documents.read(Documents.tree(fields), NodeSelf.class));
    assertThat(tls.level()).isNotEqualTo(NEWER);
  }

  @Test
  void ignoresReportWithIdOfOtherNode() {
    tls.begin(ANN, RING);
    tls.receive(sessionWith(cat), self("bob"));
    assertThat(tls.level()).isNotEqualTo(NEWER);
    assertThat(tls.report(BOB)).isEmpty();
  }

  @Test
  void newRingRequiresTls() {
    tls.begin(ANN, RING);
    tls.onRingCreated();
    assertThat(tls.level()).isEqualTo(new RingLevel(NodeLevel.REQUIRE, 1));
  }
}
