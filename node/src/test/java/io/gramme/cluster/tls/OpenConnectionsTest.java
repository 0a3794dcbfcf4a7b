package io.gramme.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenConnectionsTest {

  private static final byte[] HEADER = {'A', 'K', 'K', 'A', 1};

  @TempDir Path folder;

  private static Optional<String> objection(SSLSession session) {
    if (session.getProtocol().equals("NONE")) return Optional.empty();
    try {
      session.getPeerCertificates();
      return Optional.empty();
    } catch (SSLPeerUnverifiedException e) {
      return Optional.of("no certificate");
    }
  }

  @Test
  void keepsConnectionDuringItsHandshake() throws SSLException {
    Path ann = TestAuthority.create(folder).issue(folder.resolve("ann"), "gramme:node:ann");
    SSLContext context =
        NodeCertificate.of(CertificateFiles.read(CertificatePaths.in(ann))).context();
    EnginePair pair = new EnginePair(context, () -> true, () -> true, List.of(1 << 20));
    OpenConnections connections = new OpenConnections();
    connections.add(pair.client, "127.0.0.1:1");
    connections.add(pair.server, "");
    pair.afterStep = () -> connections.check(OpenConnectionsTest::objection);
    pair.send(HEADER);
    assertThat(pair.received()).isEqualTo(HEADER);
  }
}
