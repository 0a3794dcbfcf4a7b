package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The load generator and a node with https. */
@Tag("tools")
class SecureAccessTest {

  private static final String PASSWORD = "secret";

  /** Larger than a record of TLS, so that requests and responses have several. */
  private static final int VALUE_BYTES = 50_000;

  private static final long PAUSE_MILLIS = 300;

  private static final Scenario SCENARIO =
      Scenarios.of(
              """
              defaults {
                title = "", protocol = http, warmup = 0s, length = 2s, rate = 0, connections = 4, keys = 100
                theta = 0, value-bytes = 50000, elements = 0, added = 1, consistent = false
                entries = 0, results = 0, queries = 0, json = false, declared = false, batch = 0, values = false
                reads = 0.5, absent = 0, read-query = "", write = put, write-query = "", properties {}
              }
              scenarios.it {}
              """)
          .named("it")
          .get(0);

  @TempDir static Path folder;

  @BeforeAll
  static void createCertificate() throws IOException, InterruptedException {
    keytool("-genkeypair", "-keyalg", "EC", "-dname", "CN=node", "-storetype", "PKCS12");
    keytool("-exportcert", "-rfc", "-file", folder.resolve("ca.pem").toString());
    Files.writeString(folder.resolve("user"), "of the user\n");
  }

  private static void keytool(String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
    command.addAll(List.of(arguments));
    command.addAll(
        List.of("-alias", "node", "-keystore", store().toString(), "-storepass", PASSWORD));
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
  }

  private static Path store() {
    return folder.resolve("node.p12");
  }

  /** A node sends its whole part of the handshake at once. */
  @Test
  void sendsEncryptedRequestsWithCredentials() throws Exception {
    FakeNode.Manner manner = (number, line) -> FakeNode.well(line, VALUE_BYTES);
    SecureAccess access =
        SecureAccess.read(folder.resolve("ca.pem"), "dev", folder.resolve("user"));
    try (FakeNode node = new FakeNode(manner, server().getServerSocketFactory());
        ServerSocket relay = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      new Thread(() -> forward(relay, node.target().node().address()), "relay").start();
      Measurement it =
          new LoadRun(
                  List.of(LoadedNode.parse("127.0.0.1:" + relay.getLocalPort()).with(access)),
                  SCENARIO,
                  Duration.ofSeconds(10),
                  () -> false)
              .measure();
      assertThat(it.errors()).isEmpty();
      assertThat(it.reads().count()).isPositive();
      assertThat(it.writes().count()).isPositive();
      assertThat(node.lines()).contains("Authorization: Basic ZGV2Om9mIHRoZSB1c2Vy");
    }
  }

  private static void forward(ServerSocket relay, InetSocketAddress node) {
    try {
      while (true) {
        Socket client = relay.accept();
        Socket server = new Socket(node.getAddress(), node.getPort());
        new Thread(() -> copy(client, server, 0), "to-node").start();
        new Thread(() -> copy(server, client, PAUSE_MILLIS), "to-client").start();
      }
    } catch (IOException e) {
      // The test has closed the relay.
    }
  }

  /** Forwards the first bytes together with those that follow in a pause. */
  private static void copy(Socket from, Socket to, long pauseMillis) {
    try (from;
        to) {
      InputStream in = from.getInputStream();
      int first = in.read();
      Thread.sleep(pauseMillis);
      byte[] others = in.readNBytes(in.available());
      to.getOutputStream()
          .write(ByteBuffer.allocate(1 + others.length).put((byte) first).put(others).array());
      in.transferTo(to.getOutputStream());
    } catch (IOException | InterruptedException e) {
      // One side has closed the connection.
    }
  }

  private static SSLContext server() throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store())) {
      keys.load(in, PASSWORD.toCharArray());
    }
    KeyManagerFactory managers =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(keys, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return context;
  }
}
