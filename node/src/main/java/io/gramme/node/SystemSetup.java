package io.gramme.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.liveness.NodeStart;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.config.FrameSize;
import io.gramme.config.ListeningAddress;
import io.gramme.config.NodeSettings;
import io.gramme.storage.DataDirectory;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The configuration of a node's actor system: its address, roles, folders and encryption. */
final class SystemSetup {

  private static final Logger LOG = LoggerFactory.getLogger(SystemSetup.class);

  /** The transport of a node with a certificate. It costs more, also for plain connections. */
  private static final Config ENCRYPTED =
      ConfigFactory.parseMap(Map.of("pekko.remote.artery.transport", "tls-tcp"));

  private SystemSetup() {}

  /**
   * Completes the configuration for one start of the node.
   *
   * @param tls encrypts the connections to other nodes, if present
   */
  static ActorSystemSetup of(
      Config config, NodeSettings settings, DataDirectory directory, Optional<NodeTls> tls) {
    Config own = configured(config, settings, directory);
    return tls.map(it ->
            ActorSystemSetup.create(
                BootstrapSetup.create(ENCRYPTED.withFallback(own)),
                SSLEngineProviderSetup.create(system -> new ArteryEngines(it))))
        .orElseGet(() -> ActorSystemSetup.create(BootstrapSetup.create(own)));
  }

  private static Config configured(Config config, NodeSettings settings, DataDirectory directory) {
    Path root = settings.dataDirectory();
    int port = settings.arteryBasePort() + directory.portOffset();
    ListeningAddress.requireTransport(config, port);
    FrameSize frames = FrameSize.from(config);
    frames.warning().ifPresent(LOG::warn);
    Map<String, Object> own = new HashMap<>();
    own.put("pekko.remote.artery.canonical.hostname", settings.arteryHost());
    own.put("pekko.remote.artery.canonical.port", port);
    own.put(FrameSize.SETTING, frames.bytes());
    own.put("pekko.remote.artery.advanced.test-mode", settings.faults());
    own.put(
        "pekko.cluster.roles",
        new NodeStart(directory.nodeId(), directory.startCount()).ownRoles());
    own.put("pekko.persistence.journal.leveldb.dir", root.resolve("journal").toString());
    own.put("pekko.persistence.snapshot-store.local.dir", root.resolve("snapshots").toString());
    return ConfigFactory.parseMap(own).withFallback(config);
  }
}
