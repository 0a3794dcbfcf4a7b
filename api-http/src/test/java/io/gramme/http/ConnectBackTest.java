package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The node connects to ports that this test has opened. */
class ConnectBackTest {

  private static final String TOKEN = "token123";

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  /** Opens a port whose program sends a text to one client. */
  private static ServerSocket sending(String text) throws IOException {
    ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    Thread thread =
        new Thread(() -> {
          try (Socket client = socket.accept()) {
            client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
          } catch (IOException e) {
            // The test has ended.
          }
        });
    thread.setDaemon(true);
    thread.start();
    return socket;
  }

  private static RawResponse check(String ports, String token) {
    return server.send("GET /admin/connect-back?ports=" + ports + "&token=" + token + " HTTP/1.1");
  }

  @Test
  void listsPortsWhoseProgramSendsTheToken() throws IOException {
    try (ServerSocket open = sending(TOKEN);
        ServerSocket other = sending("220 mail.example.org ready")) {
      RawResponse response = check(open.getLocalPort() + "," + other.getLocalPort(), TOKEN);
      assertThat(response.status()).isEqualTo(200);
      assertThat(response.body())
          .contains("\"reached\":[" + open.getLocalPort() + "]", "\"address\":\"127.0.0.1\"");
    }
  }

  @Test
  void rejectsInvalidParameters() throws IOException {
    try (ServerSocket open = sending(TOKEN)) {
      String port = String.valueOf(open.getLocalPort());
      assertThat(check((port + ",").repeat(17) + port, TOKEN).status()).isEqualTo(400);
      assertThat(check(port + ",65536", TOKEN).status()).isEqualTo(400);
      assertThat(check(port + ",0", TOKEN).status()).isEqualTo(400);
      assertThat(check("", TOKEN).status()).isEqualTo(400);
      assertThat(check(port, "").status()).isEqualTo(400);
    }
  }
}
