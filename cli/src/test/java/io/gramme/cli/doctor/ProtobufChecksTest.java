package io.gramme.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.RecordedNodes;
import io.gramme.cli.session.NodeSession;
import io.gramme.config.PbSettings;
import io.gramme.core.model.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class ProtobufChecksTest {

  private static final Host LOOPBACK = new Host("127.0.0.1");

  @Test
  void findsPortInUseBeforeStart() throws IOException {
    int port;
    try (ServerSocket other = listen()) {
      port = other.getLocalPort();
      Diagnosis ofDefault = checks(port, false).beforeStart();
      assertThat(ofDefault.text()).contains("127.0.0.1:" + port).endsWith("serve only HTTP.");
      assertThat(ofDefault.repair()).contains("gramme.pb.port");
      assertThat(checks(port, true).beforeStart().text())
          .contains("cannot listen")
          .doesNotContain("HTTP");
    }
    assertThat(checks(port, true).beforeStart().isGood()).isTrue();
    assertThat(checks(0, false).beforeStart().text()).startsWith("off");
  }

  @Test
  void connectsToPortThatRunningNodeNames() throws IOException {
    int port;
    try (ServerSocket node = listen()) {
      port = node.getLocalPort();
      assertThat(checks(port, true).ofRunning(node("{\"pb_port\":" + port + "}")))
          .isEqualTo(
              Diagnosis.good("protocol buffers", "127.0.0.1:" + port + " accepts connections"));
    }
    assertThat(checks(port, true).ofRunning(node("{\"pb_port\":" + port + "}")).repair())
        .contains("firewall");
  }

  @Test
  void findsThatRunningNodeHasNotOpenedDefaultPort() {
    Diagnosis closed = checks(8087, false).ofRunning(node("{\"pb_port\":0}"));
    assertThat(closed.text()).isEqualTo("not open, because the default 127.0.0.1:8087 was in use");
    assertThat(closed.isGood()).isFalse();
    assertThat(checks(0, false).ofRunning(node("{\"pb_port\":0}")).isGood()).isTrue();
  }

  @Test
  void acceptsRunningNodeThatNamesNoPort() {
    Diagnosis diagnosis = checks(8087, false).ofRunning(node("{\"id\":\"n1\"}"));
    assertThat(diagnosis.isGood()).isTrue();
    assertThat(diagnosis.text()).startsWith("not checked");
  }

  private static ProtobufChecks checks(int port, boolean isSet) {
    return new ProtobufChecks(new PbSettings(LOOPBACK, port, isSet, 1));
  }

  private static NodeSession node(String self) {
    RecordedNodes nodes = new RecordedNodes();
    nodes.respond("GET h1:1/internal/self", 200, self);
    return new NodeSession(nodes, "h1:1");
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK.text()));
  }
}
