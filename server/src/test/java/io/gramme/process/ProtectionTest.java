package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.LevelFile;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.SecurityLevels;
import io.gramme.config.Configuration;
import io.gramme.node.Protection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No test opens a port. */
class ProtectionTest {

  private static final String EXPOSED = "pb.host = 0.0.0.0";

  @TempDir Path data;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "open = loopback | false",
        "open = false | true",
        "http { host = 0.0.0.0, advertised = \"h1:8098\" } | true",
        "pb.host = 0.0.0.0 | true",
        "pb { host = 0.0.0.0, port = 0 } | false",
        "redis { host = 0.0.0.0, port = 6379 } | true",
        "operators { host = 0.0.0.0, port = 8097 } | true",
        "artery.host = 192.0.2.1 | true",
        "pb.host = 0.0.0.0, open = true | false"
      })
  void closesNodeWithAnyPortBeyondLoopback(String settings, boolean isClosed) throws IOException {
    try (Protection protection = open(settings)) {
      assertThat(protection.exposure().isClosed()).isEqualTo(isClosed);
      assertThat(protection.tls().map(tls -> tls.level().level()).stream())
          .hasSize(isClosed ? 1 : 0)
          .allMatch(NodeLevel.REQUIRE::equals);
    }
  }

  @Test
  void refusesOpenRingOnNetworkAndWritesNothing() throws IOException {
    Path journal = Files.createDirectory(data.resolve("journal"));

    assertThatThrownBy(() -> open(EXPOSED)).hasMessageContaining("GRAMME_OPEN=true");

    assertThat(data.toFile().listFiles()).containsExactly(journal.toFile());
    open(EXPOSED + ", open = true").close();
  }

  @Test
  void startsInRingThatRequiresUsers() throws IOException {
    Files.createDirectory(data.resolve("journal"));
    LevelFile.in(data).write(new AccessCatalog(SecurityLevels.STRICT, 4, Map.of()));

    open(EXPOSED).close();
    open(EXPOSED + ", open = true").close();

    assertThat(LevelFile.in(data).read().levels()).isEqualTo(SecurityLevels.STRICT);
  }

  @Test
  void rejectsTwoSourcesOfCertificatesAndUnknownValue() {
    assertThatThrownBy(() -> open("tls { dir = a, ring-key-file = b }"))
        .hasMessageContaining("exclude each other");
    assertThatThrownBy(() -> open("open = maybe")).hasMessageContaining("loopback, true or false");
  }

  private Protection open(String settings) throws IOException {
    return Protection.open(
        ConfigFactory.parseString("gramme { data-dir = \"%s\", %s }".formatted(data, settings))
            .withFallback(Configuration.load()));
  }
}
