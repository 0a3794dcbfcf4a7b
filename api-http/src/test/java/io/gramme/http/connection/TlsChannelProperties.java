package io.gramme.http.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.api.socket.ServerTls;
import io.gramme.api.socket.TlsChannel;
import io.gramme.cli.TestCertificates;
import io.gramme.cluster.tls.Certificates;
import io.gramme.config.Configuration;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.BeforeContainer;
import org.apache.pekko.util.ByteString;

/** The channel returns all bytes of a client, for any division into packets. */
@Tag("cluster")
class TlsChannelProperties {

  private static final int RECORD_BYTES = 64 << 10;

  private static SSLContext client;
  private static Certificates certificates;

  @BeforeContainer
  static void createCertificates() throws IOException {
    TestCertificates authority = TestCertificates.shared();
    client = authority.client();
    Config config = ConfigFactory.parseString(authority.ofNode("ann"));
    certificates = Certificates.open(config.withFallback(Configuration.load())).orElseThrow();
  }

  /** The bytes between a client and a channel that returns what it receives. */
  private static final class Echo {

    private final SSLEngine engine = client.createSSLEngine();
    private final TlsChannel channel = new TlsChannel(new ServerTls(certificates).newEngine());
    private final Random random;
    private final int packetBytes;
    private final ByteArrayOutputStream returned = new ByteArrayOutputStream();
    private ByteString arrived = ByteString.emptyByteString();

    Echo(String version, long seed, int packetBytes) {
      this.random = new Random(seed);
      this.packetBytes = packetBytes;
      engine.setUseClientMode(true);
      engine.setEnabledProtocols(new String[] {version});
    }

    /** Sends bytes, after the handshake, and waits until all of them are returned. */
    void exchange(byte[] bytes) throws SSLException {
      ByteBuffer from = ByteBuffer.wrap(bytes);
      int expected = returned.size() + bytes.length;
      while (from.hasRemaining() || returned.size() < expected) {
        ByteBuffer to = ByteBuffer.allocate(RECORD_BYTES);
        engine.wrap(from, to);
        deliver(to.flip());
        receive();
      }
    }

    private void deliver(ByteBuffer packets) throws SSLException {
      while (packets.hasRemaining()) {
        byte[] packet = new byte[Math.min(packets.remaining(), 1 + random.nextInt(packetBytes))];
        packets.get(packet);
        decrypt(ByteString.fromArray(packet));
      }
    }

    private void decrypt(ByteString packet) throws SSLException {
      channel.encrypt(channel.decrypt(packet));
      while (channel.hasTask()) {
        channel.task().run();
        channel.encrypt(channel.decrypt(ByteString.emptyByteString()));
      }
      arrived = arrived.concat(channel.takeOutput());
    }

    private void receive() throws SSLException {
      ByteBuffer from = ByteBuffer.wrap(arrived.toArray());
      SSLEngineResult result;
      do {
        ByteBuffer to = ByteBuffer.allocate(RECORD_BYTES);
        result = engine.unwrap(from, to);
        returned.write(to.array(), 0, to.position());
        for (Runnable task = engine.getDelegatedTask();
            task != null;
            task = engine.getDelegatedTask()) task.run();
      } while (result.bytesConsumed() > 0);
      arrived = arrived.drop(from.position());
    }
  }

  @Property(tries = 60)
  void returnsAllBytesInOrder(
      @ForAll boolean isOld,
      @ForAll long seed,
      @ForAll @IntRange(min = 1, max = 60_000) int packetBytes,
      @ForAll @Size(min = 1, max = 4) List<@IntRange(max = 100_000) Integer> sizes)
      throws SSLException {
    Echo echo = new Echo(isOld ? "TLSv1.2" : "TLSv1.3", seed, packetBytes);
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    for (int size : sizes) {
      byte[] bytes = new byte[size];
      echo.random.nextBytes(bytes);
      sent.writeBytes(bytes);
      echo.exchange(bytes);
    }
    assertThat(echo.returned.toByteArray()).isEqualTo(sent.toByteArray());
    assertThat(echo.channel.isOpen()).isEqualTo(sent.size() > 0);
  }
}
