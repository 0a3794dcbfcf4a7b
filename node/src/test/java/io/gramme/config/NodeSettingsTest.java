package io.gramme.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.core.model.Endpoint;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.StorageSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSettingsTest {

  @Test
  void acceptsTheDefaults() {
    NodeSettings settings = NodeSettings.from(with(""));
    assertThat(settings.id()).isEmpty();
    assertThat(settings.dataDirectory()).isEqualTo(Path.of("data"));
    assertThat(settings.arteryBasePort()).isEqualTo(25_520);
    assertThat(settings.ring().partitions()).isEqualTo(64);
    assertThat(settings.ring().replicas()).isEqualTo(3);
    assertThat(settings.requests().inFlightLimit()).isEqualTo(2_000);
    assertThat(settings.requests().timeout()).isEqualTo(Duration.ofMillis(300));
    assertThat(settings.limits())
        .isEqualTo(new NodeSettings.Limits(100, 4 << 20, 20, 1 << 20, 100));
    assertThat(settings.maxDrift()).isEqualTo(Duration.ofSeconds(10));
    StorageSettings.Queue queue = new StorageSettings.Queue(10_000, share(16, 64 << 20));
    assertThat(settings.storage())
        .isEqualTo(StorageSettings.DEFAULTS.with(queue).with(settings.memory().plan().engine()));
    assertThat(settings.requests().bytesInFlightLimit()).isEqualTo(share(8, Long.MAX_VALUE));
    assertThat(settings.requests().bytesToPeersLimit()).isEqualTo(share(8, Long.MAX_VALUE));
    assertThat(settings.hints())
        .isEqualTo(
            new NodeSettings.HintSettings(
                1L << 30,
                Duration.ofHours(3),
                Duration.ofSeconds(10),
                256,
                4 << 20,
                Duration.ofSeconds(5)));
    assertThat(settings.admission())
        .isEqualTo(
            new NodeSettings.Admission(
                Duration.ofMillis(50), Duration.ofMillis(100), 5, 2_000, 1_000));
    assertThat(settings.member())
        .isEqualTo(new NodeSettings.MemberSettings("127.0.0.1:0", List.of(), 100, false, ""));
    assertThat(settings.transfers())
        .isEqualTo(
            new NodeSettings.TransferSettings(
                2,
                Duration.ofSeconds(2),
                1 << 20,
                Duration.ofSeconds(5),
                Duration.ofSeconds(1),
                Duration.ofMinutes(10)));
  }

  private static long share(int part, long most) {
    return Math.min(most, new HeapFraction(part).of(Runtime.getRuntime().maxMemory()));
  }

  @Test
  void prefersAConfiguredLimitToAFractionOfTheHeap() {
    NodeSettings settings =
        NodeSettings.from(
            with(
                "gramme.requests { bytes-in-flight-limit = 3 MiB, bytes-to-peers-limit = 2 MiB }\n"
                    + "gramme.storage.queue-bytes = 1 GiB"));
    assertThat(settings.requests().bytesInFlightLimit()).isEqualTo(3 << 20);
    assertThat(settings.requests().bytesToPeersLimit()).isEqualTo(2 << 20);
    assertThat(settings.storage().queue().bytes()).isEqualTo(1 << 30);
  }

  @Test
  void permitsTheLargestObjectsInASmallHeap() {
    assertThat(new HeapFraction(8).of(256 << 20)).isEqualTo(32 << 20);
    assertThat(new HeapFraction(16).of(64 << 20)).isEqualTo(8 << 20);
  }

  @Test
  void warnsOfALimitAboveTheHeap() {
    String settings = "gramme.http.bytes-in-flight-limit = auto\ngramme.requests.";
    assertThat(HeapFraction.warnings(with(settings + "bytes-to-peers-limit = 1 KiB"))).isEmpty();
    assertThat(HeapFraction.warnings(with(settings + "bytes-to-peers-limit = 100 TiB")))
        .singleElement()
        .asString()
        .startsWith("gramme.requests.bytes-to-peers-limit = \"100 TiB\" is above the largest heap");
  }

  @Test
  void advertisesTheListeningAddressByDefault() {
    String listening = "gramme.http { host = \"10.0.0.7\", port = 8098 }";
    assertThat(NodeSettings.from(with(listening)).member().advertised()).isEqualTo("10.0.0.7:8098");
    String six = "gramme.http { host = \"::1\", port = 8098 }";
    assertThat(NodeSettings.from(with(six)).member().advertised()).isEqualTo("[::1]:8098");
    String advertised = listening + "\ngramme.http.advertised = \"shop-7:80\"";
    assertThat(NodeSettings.from(with(advertised)).member().advertised()).isEqualTo("shop-7:80");
  }

  @Test
  void readsSeedsCapacityAndZone() {
    NodeSettings.MemberSettings member =
        NodeSettings.from(
                with(
                    "gramme.seeds = [\"h1:8098\", \"h2:8098\", \"h1:8098\"]\n"
                        + "gramme.node { capacity = 200, zone = rack-b }"))
            .member();
    assertThat(member.seeds()).containsExactly(new Endpoint("h1:8098"), new Endpoint("h2:8098"));
    assertThat(member.capacity()).isEqualTo(200);
    assertThat(member.zone()).isEqualTo("rack-b");
  }

  @Test
  void readsTheEngineInLowerCase() {
    assertThat(NodeSettings.from(with("gramme.storage.engine = leveldb-java")).storage().engine())
        .isEqualTo(EngineChoice.LEVELDB_JAVA);
    assertThat(NodeSettings.from(with("gramme.storage.engine = rocksdb")).storage().engine())
        .isEqualTo(EngineChoice.ROCKSDB);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gramme.admission { min-slices-per-second = 9, max-slices-per-second = 8 }"
            + " | min-slices-per-second = 9 | max-slices-per-second = 8",
        "gramme.http { host = 127.0.0.1, port = 25535 } | http.port = 25535 | artery.base-port ="
            + " 25520",
        "gramme { http { host = \"::\", port = 1, advertised = \"h1:1\" }, operators { host ="
            + " \"::1\", port = 1 } } | gramme.http.port = 1 | gramme.operators.port = 1"
      })
  void namesBothSettingsOfAContradiction(String settings, String one, String other) {
    assertThatThrownBy(() -> NodeSettings.from(with(settings)))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageContaining(one)
        .hasMessageContaining(other);
  }

  @Test
  void acceptsTheSamePortOnAnotherAddress() {
    String settings =
        "gramme { http { host = \"10.0.0.7\", port = 25520 }, artery.host = \"10.0.0.8\" }";
    assertThat(NodeSettings.from(with(settings)).member().advertised()).isEqualTo("10.0.0.7:25520");
  }

  @ParameterizedTest
  @CsvSource({
    "::1, [::1]",
    "[::1], [::1]",
    "0:0:0:0:0:0:0:1, [::1]",
    "h1, h1",
    "<getHostAddress>, <getHostAddress>"
  })
  void addsBracketsToAnIpv6AddressOfTheTransport(String host, String given) {
    assertThat(NodeSettings.from(with("gramme.artery.host = \"" + host + "\"")).arteryHost())
        .isEqualTo(given);
  }

  @Test
  void namesTheOriginOfAnInvalidValue() {
    System.setProperty("gramme.artery.base-port", "many");
    ConfigFactory.invalidateCaches();
    try {
      assertThatThrownBy(() -> NodeSettings.from(Configuration.load()))
          .hasMessage(
              "gramme.artery.base-port = many (option -D) is not a whole number from 1 to 65519");
    } finally {
      System.clearProperty("gramme.artery.base-port");
      ConfigFactory.invalidateCaches();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gramme.node.id = \"not a name\" | gramme.node.id",
        "gramme.artery.base-port = 0 | gramme.artery.base-port",
        "gramme.artery.base-port = 65530 | gramme.artery.base-port",
        "gramme.artery.base-port = many | gramme.artery.base-port",
        "gramme.ring.partitions = 65 | gramme.ring.partitions",
        "gramme.ring.replicas = 0 | gramme.ring.replicas",
        "gramme.ring.replicas = 101 | gramme.ring.replicas",
        "gramme.seeds = [h1] | gramme.seeds",
        "gramme.node.capacity = 0 | gramme.node.capacity",
        "gramme.node.capacity = 1001 | gramme.node.capacity",
        "gramme.node.zone = \"a b\" | gramme.node.zone",
        "gramme.http.advertised = h1 | gramme.http.advertised",
        "gramme.http { host = 0.0.0.0, port = 8098 } | gramme.http.advertised",
        "gramme.transfers.concurrent-limit = 0 | gramme.transfers.concurrent-limit",
        "gramme.transfers.fence-delay = 0s | gramme.transfers.fence-delay",
        "gramme.transfers.slice-bytes = 2 MiB | gramme.transfers.slice-bytes",
        "gramme.transfers.slice-bytes = 0 | gramme.transfers.slice-bytes",
        "gramme.requests.in-flight-limit = 0 | gramme.requests.in-flight-limit",
        "gramme.requests.read-repair-timeout = 0s | gramme.requests.read-repair-timeout",
        "gramme.limits.siblings = -1 | gramme.limits.siblings",
        "gramme.limits.object-bytes = 0 | gramme.limits.object-bytes",
        "gramme.limits.vector-entries = 0 | gramme.limits.vector-entries",
        "gramme.bootstrap.probe-every = 0s | gramme.bootstrap.probe-every",
        "gramme.bootstrap.join-timeout = -1s | gramme.bootstrap.join-timeout",
        "gramme.storage.engine = tape | gramme.storage.engine",
        "gramme.storage.queue-objects = 0 | gramme.storage.queue-objects",
        "gramme.storage.queue-bytes = much | gramme.storage.queue-bytes",
        "gramme.storage.write-buffer-bytes = 3 GiB | gramme.storage.write-buffer-bytes",
        "gramme.storage.cache-bytes = 0 | gramme.storage.cache-bytes",
        "gramme.memory = 511 MiB | gramme.memory",
        "gramme.memory = much | gramme.memory",
        "gramme.storage.flush-every = 30d | gramme.storage.flush-every",
        "gramme.storage.min-free-bytes = -1 | gramme.storage.min-free-bytes",
        "gramme.storage.min-free-bytes = 9000 PiB | gramme.storage.min-free-bytes",
        "gramme.requests.replica-timeout = 700d | gramme.requests.replica-timeout",
        "gramme.requests.clock-tolerance = -1s | gramme.requests.clock-tolerance",
        "gramme.artery.host = \"::1::\" | gramme.artery.host",
        "gramme.artery.base-port = 25520.5 | gramme.artery.base-port",
        "gramme.artery.base-port = null | gramme.artery.base-port",
        "gramme.http { host = \"10.0.0.256\", port = 1 } | gramme.http.host",
        "gramme.http { host = \"fe80::1%eth0\", port = 1 } | gramme.http.advertised",
        "gramme.http { host = h1, port = 65536 } | gramme.http.port",
        "gramme.seeds = \"h1:8098\" | gramme.seeds",
        "gramme.seeds = [\"::1:8098\"] | gramme.seeds",
        "gramme.dev.faults = perhaps | gramme.dev.faults",
        "gramme.hints.bytes-limit = 0 | gramme.hints.bytes-limit",
        "gramme.hints.scan-every = 0s | gramme.hints.scan-every",
        "gramme.hints.window = 0 | gramme.hints.window",
        "gramme.admission.latency-target = 0ms | gramme.admission.latency-target",
        "gramme.admission.max-write-queue-delay = -1s | gramme.admission.max-write-queue-delay",
        "gramme.admission.min-slices-per-second = 0 | gramme.admission.min-slices-per-second",
        "gramme.admission.max-slices-per-second = 4 | gramme.admission.max-slices-per-second",
        "gramme.admission.max-slices-per-second = 2000000 | gramme.admission.max-slices-per-second",
        "gramme.admission.queue-limit = 0 | gramme.admission.queue-limit",
        "gramme.clock.max-drift = soon | gramme.clock.max-drift"
      })
  void namesAnInvalidSetting(String setting, String name) {
    assertThatThrownBy(() -> NodeSettings.from(with(setting)))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageContaining(name);
  }

  private static Config with(String settings) {
    return ConfigFactory.parseString(settings)
        .withFallback(ConfigFactory.parseResources("gramme-node.conf"))
        .resolve();
  }
}
