package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.config.Configuration;
import io.gramme.config.NodeSettings;
import io.gramme.config.PbSettings;
import io.gramme.config.RedisSettings;
import io.gramme.http.HttpSettings;
import org.junit.jupiter.api.Test;

class ExposureTest {

  private static Exposure of(String settings) {
    Config config =
        ConfigFactory.parseString(settings).withFallback(Configuration.load()).resolve();
    return Exposure.of(
        NodeSettings.from(config),
        HttpSettings.from(config),
        PbSettings.from(config),
        RedisSettings.from(config));
  }

  @Test
  void doesNotWarnWithDefaultSettings() {
    assertThat(of("").warning()).isEmpty();
    assertThat(of("gramme { http.host = \"::1\", artery.host = localhost }").warning()).isEmpty();
  }

  @Test
  void opensProtocolBuffersOnlyAtTheHostForClients() {
    String operators = "gramme.operators { host = \"10.0.0.11\", port = 8099 }\n";
    assertThat(of(operators).addresses()).containsExactly("10.0.0.11:8099");
    assertThat(of("gramme.pb.host = \"10.0.0.11\"").addresses()).containsExactly("10.0.0.11:8087");
    assertThat(of("gramme.pb { host = \"10.0.0.11\", port = 0 }").addresses()).isEmpty();
  }

  @Test
  void namesTheRedisPortOnlyIfItIsOpen() {
    assertThat(of("gramme.redis.host = \"10.0.0.11\"").addresses()).isEmpty();
    assertThat(of("gramme.redis { host = \"10.0.0.11\", port = 6379 }").addresses())
        .containsExactly("10.0.0.11:6379");
  }

  @Test
  void warnsOfAllAddressesBeyondLoopback() {
    Exposure exposure =
        of(
            "gramme { http { host = \"0.0.0.0\", advertised = \"10.0.0.11:8098\" }\n"
                + "operators { host = \"::\", port = 8099 }\n"
                + "artery.host = \"10.0.0.11\" }");
    assertThat(exposure.addresses())
        .containsExactly("0.0.0.0:8098", "0.0.0.0:8087", "[::]:8099", "10.0.0.11:25520");
    assertThat(exposure.warning().orElseThrow())
        .contains(
            "0.0.0.0:8098, 0.0.0.0:8087, [::]:8099, 10.0.0.11:25520", "scripts/gramme cert ca");
  }
}
