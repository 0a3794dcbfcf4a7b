package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.gramme.config.Configuration;
import io.gramme.config.SettingRefusedException;
import io.gramme.core.model.Host;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpSettingsTest {

  private static HttpSettings with(String settings) {
    return HttpSettings.from(
        ConfigFactory.parseString(settings).withFallback(ConfigFactory.load()).resolve());
  }

  @Test
  void warnsWhenARequestCanOutlastTheReapDelay() {
    Duration delay = Configuration.load().getDuration("gramme.tombstones.reap-delay");
    assertThat(with("").reapingWarning(delay)).isEmpty();
    assertThat(with("gramme.http.max-timeout = 130s").reapingWarning(delay).orElseThrow())
        .contains("reap-delay (130 s)", "max-timeout (130 s)");
  }

  @Test
  void readsAnIpv6AddressWithAndWithoutBrackets() {
    Host loopback = new Host("::1");
    assertThat(with("gramme.http.host = \"[::1]\"").host()).isEqualTo(loopback);
    HttpSettings settings = with("gramme { http.host = \"::1\", operators.port = 8198 }");
    assertThat(settings.host()).isEqualTo(loopback);
    assertThat(settings.operators()).isEqualTo(new OperatorPort(loopback, 8198));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gramme.http.port = 99999 | gramme.http.port = 99999 is not a whole number from 0 to 65535",
        "gramme.http.port = -1 | gramme.http.port = -1",
        "gramme.http.host = \"http://shop\" | gramme.http.host: 'http://shop'",
        "gramme.operators.port = 65536 | gramme.operators.port = 65536",
        "gramme.http.names = [\"a b\"] | gramme.http.names",
        "gramme.http.max-connections = 0 | gramme.http.max-connections = 0",
        "gramme.http.max-head-bytes = 1 | gramme.http.max-head-bytes = 1",
        "gramme.http.max-value-bytes = 0 | gramme.http.max-value-bytes = 0",
        "gramme.http.max-value-bytes = 1 TiB | gramme.http.max-value-bytes = \"1 TiB\"",
        "gramme.http.max-value-bytes = 100 KiB | gramme.http.max-ring-bytes",
        "gramme.http.max-drained-bytes = 1 | gramme.http.max-drained-bytes = 1",
        "gramme.http.default-timeout = 3m | gramme.http.max-timeout",
        "gramme.http.body-timeout = -1s | gramme.http.body-timeout = -1s",
        "gramme.http.bytes-in-flight-limit = 1 | gramme.http.bytes-in-flight-limit = 1",
        "gramme.http.sandbox = perhaps | gramme.http.sandbox = perhaps",
        "gramme.http.server.backlog = many | gramme.http.server",
        "gramme.http.server.parsing.max-uri-length = 0 | gramme.http.server.parsing.max-uri-length"
      })
  void namesInvalidSettingInError(String settings, String text) {
    assertThatThrownBy(() -> with(settings))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageContaining(text);
  }
}
