package io.gramme.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlatformConfigTest {

  private static final Config DEFAULTS =
      ConfigFactory.parseResources("gramme-node.conf")
          .withFallback(ConfigFactory.defaultReferenceUnresolved())
          .resolve();

  private static void check(String settings) {
    Config config = ConfigFactory.parseString(settings).withFallback(DEFAULTS).resolve();
    new PlatformConfig(config, DEFAULTS).check();
  }

  private static void isRejected(String settings, String message) {
    assertThatThrownBy(() -> check(settings))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessage(message);
  }

  /** Pekko needs quadratic time for them, while the requests of all members wait. */
  @Test
  void aJoinCopiesFewSettings() {
    List<String> hidden =
        DEFAULTS.getStringList(
            "pekko.cluster.configuration-compatibility-check.sensitive-config-paths.gramme");
    assertThat(
            DEFAULTS.entrySet().stream()
                .map(Map.Entry::getKey)
                .filter(key -> hidden.stream().noneMatch(key::startsWith)))
        .contains("pekko.cluster.downing-provider-class")
        .hasSizeLessThan(150);
  }

  @Test
  void rejectsDowningProvider() {
    assertThatThrownBy(() -> check("pekko.cluster.downing-provider-class = a.B"))
        .isInstanceOf(SettingRefusedException.class)
        .hasMessageEndingWith("would stop nodes during a network partition; remove it");
  }

  @Test
  void acceptsDefaults() {
    assertThatCode(() -> check("")).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "pekko.logleve, pekko.loglevel",
    "pekko.log-level, pekko.loglevel",
    "peko.loglevel, pekko.loglevel",
    "Pekko.loglevel, pekko.loglevel",
    "pekko.clusterr.gossip-interval, pekko.cluster.gossip-interval",
    "pekko.gossip-interval, pekko.cluster.gossip-interval",
    "pekko.cluster.failure-detector.treshold, pekko.cluster.failure-detector.threshold",
    "pekko.loggers.first, pekko.loggers",
    "pekko.actor.default-dispatcher.troughput, pekko.actor.default-dispatcher.throughput",
    "pekko.actor.defalt-dispatcher.throughput, pekko.actor.default-dispatcher.throughput",
    "gramme.vnode-dispatcher.troughput, 'gramme.vnode-dispatcher.throughput. If it was renamed,"
        + " CHANGELOG.md has its new name'",
    "pekko.actor.deployment.\"/user/a\".dispacher, pekko.actor.deployment.default.dispatcher",
    "pekko.coordinated-shutdown.phases.cluster-leav.timeout,"
        + " pekko.coordinated-shutdown.phases.cluster-leave.timeout",
    "pekko.persistence.journal.leveldb.fsinc, pekko.persistence.journal.leveldb.fsync"
  })
  void namesTheNearestSettingForAnUnknownOne(String unknown, String nearest) {
    isRejected(unknown + " = 1", unknown + " is not a setting; the nearest is " + nearest);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "loglevel = debug, log-dead-letters = off, loggers = []",
        "loggers.0 = org.apache.pekko.event.slf4j.Slf4jLogger",
        "actor.serializers.mine = com.example.Mine",
        "actor.serialization-bindings { \"com.example.A\" = mine, \"com.example.B\" = none }",
        "actor.serialization-identifiers.\"com.example.Mine\" = 77",
        "actor.deployment.\"/user/a\" { dispatcher = gramme.vnode-dispatcher, resizer.enabled = on"
            + " }",
        "actor.deployment.\"/user/a\".pool-dispatcher.fork-join-executor.parallelism-min = 5",
        "actor.mailbox.requirements.\"com.example.Queue\" = pekko.actor.mailbox.logger-queue",
        "actor.default-dispatcher { mailbox-type = com.example.Box, mailbox-capacity = 7 }",
        "io.pinned-dispatcher.throughput = 7",
        "cluster.use-dispatcher = pekko.mine, mine { executor = thread-pool-executor, throughput ="
            + " 7 }",
        "cluster { role.node-ann.min-nr-of-members = 3, min-nr-of-members = 1 }",
        "coordinated-shutdown.phases.cluster-leave { recover = off, timeout = 2 s }",
        "persistence.journal.leveldb { circuit-breaker.call-timeout = 1 m, compaction-intervals.x ="
            + " 7 }",
        "persistence.journal { plugin = pekko.mine }, mine { class = com.example.Journal, url ="
            + " there }",
        "serialization.jackson.jackson-cbor.mapper-features.USE_ANNOTATIONS = on",
        "serialization.jackson.jackson-cbor.compression.algorithm = lz4",
        "io.tcp { max-channels = unlimited, windows-connection-abort-workaround-enabled = auto }",
        "cluster { allow-weakly-up-members = off, shutdown-after-unsuccessful-join-seed-nodes = 20s"
            + " }",
        "ssl-config.loose.acceptAnyCertificate = false"
      })
  void acceptsExistingNamesAndThoseThatTheOperatorChooses(String settings) {
    assertThatCode(() -> check("pekko { " + settings + " }")).doesNotThrowAnyException();
  }

  @Test
  void rejectsAMisspeltSettingOfADispatcherThatTheOperatorAdds() {
    isRejected(
        "pekko { cluster.use-dispatcher = pekko.mine, mine { executor = x, troughput = 7 } }",
        "pekko.mine.troughput is not a setting; the nearest is pekko.mine.throughput");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "pekko.loglevel = LOUD | is not one of off, error, warning, info, debug",
        "pekko.stdout-loglevel = warn | is not one of off, error, warning, info, debug",
        "pekko.persistence.snapshot-store.auto-migrate-manifest = on | is not one of pekko, akka,"
            + " no-migration",
        "pekko.log-dead-letters = many | is not possible; the default is 5",
        "pekko.actor.debug.receive = perhaps | is not possible; the default is off",
        "pekko.cluster.gossip-interval = soon | is not possible; the default is 5s",
        "pekko.cluster.gossip-interval = 3 secnds | is not possible; the default is 5s",
        "pekko.cluster = 1 | is a block and has no value of its own",
        "pekko.extensions = com.example.Mine | is not a list",
        "pekko.remote.artery.canonical.port = 7000 | has no effect; set gramme.artery.base-port"
      })
  void rejectsAValueWithoutEffect(String setting, String reason) {
    String name = setting.replaceAll(" =.*", "");
    String value = setting.replaceAll(".* = ", "");
    isRejected(
        name + " = \"" + value + "\"",
        name + " = " + (value.contains(" ") ? "\"" + value + "\"" : value) + " " + reason);
  }
}
