package io.gramme.platform.wire;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.config.Configuration;

/** The configuration of a node, for an actor system without storage and with a free port. */
public final class ShippedConfig {

  private ShippedConfig() {}

  public static Config load() {
    return ConfigFactory.parseString(
            "pekko { loglevel = OFF, cluster.jmx.enabled = off,"
                + " remote.artery.canonical { hostname = 127.0.0.1, port = 0 },"
                + " persistence.journal.plugin = pekko.persistence.journal.inmem,"
                + " persistence.journal.auto-start-journals = [],"
                + " persistence.snapshot-store.plugin = pekko.persistence.no-snapshot-store,"
                + " persistence.snapshot-store.auto-start-snapshot-stores = [] }")
        .withFallback(Configuration.load());
  }

  /** The part of the configuration that serializes control messages and journalled events. */
  public static Config controlMessages() {
    Config node = ConfigFactory.parseResources("gramme-node.conf");
    return ConfigFactory.parseString(
            "pekko.actor { allow-java-serialization = off, serialization-bindings"
                + " { \"io.gramme.platform.wire.ControlMessage\" = jackson-cbor } }")
        .withFallback(node.withOnlyPath("pekko.serialization"))
        .withFallback(node.withOnlyPath("pekko.actor.serializers.jackson-cbor"))
        .withFallback(node.withOnlyPath("gramme.wire"));
  }
}
