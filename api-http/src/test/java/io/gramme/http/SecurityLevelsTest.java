package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.SecurityLevels;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SecurityLevelsTest {

  @AutoClose private final RunningServer server = RunningServer.start();

  @Test
  void reportsNoSuccessIfAConcurrentLevelWins() {
    String off =
        "POST /admin/security HTTP/1.1\nContent-Type: application/json\n\n{\"access\":\"off\"}";
    assertThat(server.send(off).status()).isEqualTo(200);

    server.access.concurrent = new SecurityLevels(ClientLevel.ACCEPT, AccessLevel.WATCH);

    assertThat(server.send(off).status()).isEqualTo(409);
    assertThat(server.send(off).body()).contains("other levels meanwhile");
  }
}
