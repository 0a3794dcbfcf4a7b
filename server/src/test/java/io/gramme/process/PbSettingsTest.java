package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.config.Configuration;
import io.gramme.config.NodeSettings;
import io.gramme.config.PbSettings;
import io.gramme.config.RedisSettings;
import io.gramme.config.SettingRefusedException;
import io.gramme.core.model.Host;
import io.gramme.http.HttpSettings;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings of the Protocol Buffers port. */
class PbSettingsTest {

  private static Config config(String settings) {
    return ConfigFactory.parseString(settings).withFallback(Configuration.load());
  }

  @Test
  void wantsPortOfRiakAtHostOfHttpByDefault() {
    assertThat(PbSettings.from(config("gramme.http.host = \"::1\"")))
        .isEqualTo(new PbSettings(new Host("::1"), 8087, false, 4_096));
    assertThat(PbSettings.from(config("gramme.pb.port = 8087")).isPortRequired()).isTrue();
    assertThat(PbSettings.from(config("gramme.pb.port = 0")).isOpen()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"port = -1", "port = 65536", "port = any", "max-connections = 0"})
  void namesInvalidSetting(String setting) {
    assertThatThrownBy(() -> PbSettings.from(config("gramme.pb." + setting)))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageContaining("gramme.pb." + setting.split(" ")[0]);
  }

  @Test
  void rejectsPortOfAnotherSetting() {
    assertThatThrownBy(() -> NodeSettings.from(config("gramme.pb.port = 8098")))
        .hasMessageContainingAll("gramme.pb.port", "gramme.http.port");
  }

  @Test
  void rejectsSetPortThatIsInUse() throws Exception {
    try (var taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      Config config = config("gramme { http.port = 0, pb.port = " + taken.getLocalPort() + " }");
      assertThatThrownBy(() ->
              FrontEnd.requireFreePorts(
                  HttpSettings.from(config), PbSettings.from(config), RedisSettings.from(config)))
          .isInstanceOf(SettingRefusedException.class)
          .hasMessageContaining("gramme.pb.port");
    }
  }
}
