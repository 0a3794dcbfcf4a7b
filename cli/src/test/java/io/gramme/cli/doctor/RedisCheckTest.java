package io.gramme.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.RedisSettings;
import io.gramme.core.model.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class RedisCheckTest {

  @Test
  void needsAFreePortBeforeAStartAndAnOpenOneAfterIt() throws IOException {
    int port;
    try (ServerSocket open = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = open.getLocalPort();
      assertThat(check(port).diagnose(false).repair()).contains("gramme.redis.port");
      assertThat(check(port).diagnose(true))
          .isEqualTo(Diagnosis.good("redis", "127.0.0.1:" + port + " accepts connections"));
    }
    assertThat(check(port).diagnose(false).isGood()).isTrue();
    assertThat(check(port).diagnose(true).repair()).contains("status --cluster");
    assertThat(check(0).diagnose(true).text()).startsWith("off");
  }

  private static RedisCheck check(int port) {
    return new RedisCheck(
        new RedisSettings(new Host("127.0.0.1"), port, 1, RedisSettings.Order.LOCKS));
  }
}
