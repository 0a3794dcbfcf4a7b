package io.gramme.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SwitchingEngineTest {

  private static final byte[] HEADER = {'A', 'K', 'K', 'A', 1};
  private static final byte[] FRAME = {3, 0, 0, 0, 7, 8, 9};
  private static final byte TLS_HANDSHAKE = 0x16;
  private static final List<Integer> UNCUT = List.of(1 << 20);

  @TempDir static Path folder;
  private static SSLContext context;

  private final AtomicBoolean encrypts = new AtomicBoolean();
  private final AtomicBoolean requires = new AtomicBoolean();

  @BeforeAll
  static void issue() {
    Path ann = TestAuthority.create(folder).issue(folder.resolve("ann"), "gramme:node:ann");
    context = NodeCertificate.of(CertificateFiles.read(CertificatePaths.in(ann))).context();
  }

  private EnginePair pair() {
    return new EnginePair(context, encrypts::get, requires::get, UNCUT);
  }

  @Test
  void sendsPlainBytesUnchanged() throws SSLException {
    EnginePair pair = pair();
    pair.send(HEADER);
    pair.send(FRAME);
    assertThat(pair.received()).endsWith(FRAME).hasSize(HEADER.length + FRAME.length);
    assertThat(pair.client.getSession().getProtocol()).isEqualTo("NONE");
  }

  /** A peer without TLS is unreachable then. */
  @Test
  void sendsNoDataToPeerWithoutTls() throws SSLException {
    encrypts.set(true);
    SwitchingEngine client = pair().client;
    ByteBuffer data = ByteBuffer.wrap(HEADER);
    ByteBuffer sent = ByteBuffer.allocate(1 << 15);
    client.beginHandshake();
    client.wrap(data, sent);
    assertThat(sent.flip().get()).isEqualTo(TLS_HANDSHAKE);
    assertThatThrownBy(() -> client.unwrap(ByteBuffer.wrap(HEADER), ByteBuffer.allocate(1 << 15)))
        .isInstanceOf(SSLException.class);
    client.wrap(data, sent.clear());
    assertThat(data.remaining()).isEqualTo(HEADER.length);
  }

  @Test
  void rejectsPlainConnectionWhenTlsIsRequired() {
    requires.set(true);
    assertThatThrownBy(() -> pair().send(HEADER))
        .isInstanceOf(SSLException.class)
        .hasMessageContaining("accepts only TLS");
  }

  @Test
  void closesOpenPlainConnectionWhenTlsIsRequired() throws SSLException {
    EnginePair pair = pair();
    pair.send(HEADER);
    requires.set(true);
    assertThatThrownBy(() -> pair.send(FRAME)).isInstanceOf(SSLException.class);
    assertThat(pair.server.isInboundDone()).isTrue();
  }

  @Test
  void changesOpenConnectionToTlsWhenTlsIsRequired() throws IOException {
    EnginePair pair = pair();
    pair.send(HEADER);
    requires.set(true);
    encrypts.set(true);
    pair.send(FRAME);
    assertThat(pair.received()).endsWith(FRAME);
    assertThat(pair.client.getSession().getProtocol()).isEqualTo("TLSv1.3");
  }

  @Test
  void changesToNewCertificatesBeforeNextMessage() throws SSLException {
    encrypts.set(true);
    EnginePair pair = pair();
    pair.send(HEADER);
    SSLSession before = pair.server.getSession();
    pair.server.refuse("expired");
    pair.client.refuse("replaced");
    pair.send(FRAME);
    assertThat(pair.received()).endsWith(FRAME).hasSize(HEADER.length + FRAME.length);
    assertThat(pair.server.getSession()).isNotEqualTo(before);
    assertThat(pair.server.isRefused()).isFalse();
  }

  @Test
  void closesRefusedConnectionAtNextByte() throws SSLException {
    encrypts.set(true);
    EnginePair pair = pair();
    pair.send(HEADER);
    pair.server.refuse("no member");
    assertThatThrownBy(() -> pair.send(FRAME)).hasMessage("no member");
    assertThat(pair.server.isOutboundDone()).isTrue();
  }
}
