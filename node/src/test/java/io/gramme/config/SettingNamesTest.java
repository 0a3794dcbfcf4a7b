package io.gramme.config;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingNamesTest {

  private static final Config DEFAULTS =
      ConfigFactory.parseResources("gramme-node.conf")
          .withFallback(
              ConfigFactory.parseString(
                  "gramme.http { host = \"::1\", port = 1, body-timeout = 1s, server.backlog = 1"
                      + " }\n"
                      + "gramme.operators.port = 0\n"
                      + "pekko.http { server.parsing.max-uri-length = 1, parsing { max-chunk-size ="
                      + " 1, header-cache { default = 1 } } }"))
          .resolve();

  private static void check(String settings) {
    SettingNames.of(DEFAULTS)
        .check(ConfigFactory.parseString(settings).withFallback(DEFAULTS).resolve());
  }

  @ParameterizedTest
  @CsvSource({
    "gramme.storage.engin, gramme.storage.engine",
    "gramme.storge.engine, gramme.storage.engine",
    "gramme.Storage.Engine, gramme.storage.engine",
    "gramme.engine, gramme.storage.engine",
    "gramme.http.engine, gramme.storage.engine",
    "gramme.port, gramme.http.port",
    "gramme.http.prot, gramme.http.port",
    "gramme.artery.port, gramme.artery.base-port",
    "gramme.dataDir, gramme.data-dir",
    "gramme.limits.max-siblings, gramme.limits.siblings",
    "gramme.http.server.back-log, gramme.http.server.backlog",
    "gramme.http.server.parsing.max-uri-lenght, gramme.http.server.parsing.max-uri-length",
    "gramme.seed, gramme.seeds",
    "gramme.http.timeout, gramme.http.body-timeout",
    "grame.http.port, gramme.http.port",
    "Gramme.http.port, gramme.http.port"
  })
  void namesTheNearestSettingForAnUnknownOne(String unknown, String nearest) {
    assertThatThrownBy(() -> check(unknown + " = 1"))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageStartingWith(unknown + " ")
        .hasMessageEndingWith(
            " is not a setting; the nearest is "
                + nearest
                + (unknown.startsWith("gramme.")
                    ? ". If it was renamed, CHANGELOG.md has its new name"
                    : ""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gramme.seeds.0 = \"h1:8098\"",
        "gramme.dev.http-overrides { \"10.0.0.7:8098\" = \"127.0.0.1:9098\" }",
        "gramme.vnode-dispatcher.mailbox-capacity = 7",
        "gramme.http.server.parsing.header-cache { Content-MD5 = 0 }",
        "gramme.http.server.parsing.max-chunk-size = 7",
        "pekko.loglevel = INFO",
        "program = gramme, gramme.node.id = ${program}",
        "frame = 1"
      })
  void acceptsExistingNamesAndThoseOfLibraries(String settings) {
    assertThatCode(() -> check(settings)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(strings = {"gramme.storage = rocksdb", "gramme.vnode-dispatcher = 1"})
  void rejectsAValueForABlock(String settings) {
    assertThatThrownBy(() -> check(settings))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageContaining(settings)
        .hasMessageEndingWith(" is a block and has no value of its own");
  }
}
