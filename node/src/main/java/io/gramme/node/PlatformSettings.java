package io.gramme.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.config.ConfigReader;
import io.gramme.config.Configuration;
import io.gramme.config.NodeSettings;
import io.gramme.config.SettingRefusedException;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterSettings;
import org.apache.pekko.event.Logging;
import org.apache.pekko.io.Dns;

/**
 * Checks the settings of Pekko. Pekko reads them only when an actor system starts.
 *
 * <p>If the operator has set any, {@link #check} therefore starts an actor system with them, and
 * stops it. This system has no data of the node, uses a free port, and joins no cluster.
 *
 * @param config the whole configuration
 */
public record PlatformSettings(Config config) {

  private static final String NAME = "settings";
  private static final long START_SECONDS = 20;

  /** Prefixes of Pekko's messages that do not help an operator. */
  private static final String NOISE = "requirement failed: |system properties: ";

  /**
   * Requires that Pekko starts with the settings.
   *
   * @throws SettingRefusedException if it does not; the message names the settings of the operator
   * @throws IOException if the temporary directory cannot be used
   */
  public void check() throws IOException {
    List<String> own = Configuration.ownPlatformSettings(config);
    if (!new ConfigReader(config, "gramme.dev").flag("trial-start") || own.isEmpty()) return;
    Path folder = Files.createTempDirectory("gramme-" + NAME);
    try {
      start(folder);
    } catch (ExecutionException e) {
      throw refused(own, e.getCause());
    } catch (Exception e) {
      // Also catches checked exceptions, because Pekko's Scala methods do not declare them.
      throw refused(own, e);
    } finally {
      new DurableFolder(folder).delete();
    }
  }

  private void start(Path folder) throws Exception {
    // The actor system replaces some of these settings and writes no log, so check them here.
    new ClusterSettings(config, NAME);
    for (String logger : config.getStringList("pekko.loggers")) Class.forName(logger);
    CompletableFuture<Void> isRead = new CompletableFuture<>();
    ActorSystem<Logging.Error> system =
        ActorSystem.create(JournalProbe.create(isRead), NAME, configured(folder));
    try {
      Cluster cluster = Cluster.get(system);
      cluster.failureDetector().heartbeat(cluster.selfAddress());
      Dns.get(system.classicSystem());
      system.dispatchers().lookup(DispatcherSelector.fromConfig("gramme.vnode-dispatcher"));
      system.dispatchers().lookup(DispatcherSelector.blocking());
      isRead.get(START_SECONDS, TimeUnit.SECONDS);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  private Config configured(Path folder) {
    return ConfigFactory.parseMap(
            Map.of(
                "pekko.loggers",
                List.of(),
                "pekko.loglevel",
                "ERROR",
                "pekko.stdout-loglevel",
                "OFF",
                "pekko.cluster.seed-nodes",
                List.of(),
                "pekko.coordinated-shutdown.run-by-actor-system-terminate",
                false,
                "pekko.remote.artery.canonical.hostname",
                NodeSettings.from(config).arteryHost(),
                "pekko.remote.artery.canonical.port",
                0,
                "pekko.persistence.journal.leveldb.dir",
                folder.resolve("journal").toString(),
                "pekko.persistence.journal.leveldb.native",
                false,
                "pekko.persistence.snapshot-store.local.dir",
                folder.resolve("snapshots").toString()))
        .withFallback(config);
  }

  /** Names the settings that occur in the reason, or all if there is none. */
  private static SettingRefusedException refused(List<String> own, Throwable failure) {
    String reason = reason(failure);
    Predicate<String> isNamed =
        setting -> reason.contains(setting.replaceAll(" .*", "").replaceAll(".*\\.", ""));
    List<String> named = own.stream().filter(isNamed).toList();
    return new SettingRefusedException(
        "Pekko does not start with "
            + String.join(", ", named.isEmpty() ? own : named)
            + ": "
            + reason);
  }

  private static String reason(Throwable failure) {
    if (failure instanceof ClassNotFoundException)
      return "there is no class " + failure.getMessage();
    if (failure.getMessage() != null) return failure.getMessage().replaceAll(NOISE, "");
    return failure.getCause() == null ? failure.toString() : reason(failure.getCause());
  }
}
