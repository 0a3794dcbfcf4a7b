package io.gramme.pb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.api.limits.SharedLimit;
import io.gramme.config.PbSettings;
import io.gramme.config.SettingRefusedException;
import io.gramme.core.model.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PbPortTest {

  @AutoClose private final ServerSocket other;

  PbPortTest() throws IOException {
    other = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
  }

  private PbSettings settings(boolean isPortRequired) {
    return new PbSettings(new Host("127.0.0.1"), other.getLocalPort(), isPortRequired, 1);
  }

  @Test
  void staysClosedWhenDefaultPortIsInUse() {
    PbPort port = new PbPort(settings(false), own -> false);
    assertThat(port.open(new SharedLimit(1))).isEmpty();
    assertThat(port.port()).isZero();
  }

  @Test
  void failsWhenSetPortIsInUse() {
    assertThatThrownBy(() -> new PbPort(settings(true), own -> false).open(new SharedLimit(1)))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageContaining("gramme.pb.port");
  }

  @Test
  void leavesDefaultPortToAnotherSettingOfTheNode() throws IOException {
    other.close();
    assertThat(
            new PbPort(settings(false), own -> own == other.getLocalPort())
                .open(new SharedLimit(1)))
        .isEmpty();
  }
}
