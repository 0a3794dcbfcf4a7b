package io.gramme.multijvm;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.tls.Certificates;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.cluster.tls.RingLevel;
import io.gramme.config.Configuration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import scala.Option;

/**
 * A program outside of the ring that sends messages to the actors of nodes. It connects as nodes
 * do, with any certificate.
 */
final class Stranger implements AutoCloseable {

  private static final Config REMOTE =
      ConfigFactory.parseString(
          """
          pekko {
            actor.provider = remote
            loglevel = OFF
            stdout-loglevel = OFF
            remote.artery { transport = tls-tcp, canonical { hostname = "127.0.0.1", port = 0 } }
          }
          """);

  private final String name;
  private final Certificates certificates;
  private final NodeTls tls;
  private final ActorSystem<Void> system;

  /**
   * Starts the program.
   *
   * @param files as in {@code gramme.tls.dir}
   * @param level {@link NodeLevel#ACCEPT} sends plain messages, a higher one sends TLS
   */
  Stranger(String name, Path files, NodeLevel level) {
    this.name = name;
    Config config =
        ConfigFactory.parseString("gramme.tls.dir = \"" + files + "\"")
            .withFallback(Configuration.load());
    certificates = Certificates.open(config).orElseThrow();
    tls = new NodeTls(certificates, stateIn(files), false);
    tls.adopt(new RingLevel(level, 1));
    system =
        ActorSystem.create(
            Behaviors.empty(),
            "stranger",
            ActorSystemSetup.create(
                BootstrapSetup.create(REMOTE.withFallback(ConfigFactory.load())),
                SSLEngineProviderSetup.create(any -> new Engines(tls))));
  }

  /** A new folder for the level, because several programs can use the same certificate. */
  private static Path stateIn(Path files) {
    try {
      return Files.createTempDirectory(files, "state-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Accepts each node. */
  private record Engines(NodeTls tls) implements SSLEngineProvider {

    @Override
    public SSLEngine createServerSSLEngine(String hostname, int port) {
      return tls.incoming();
    }

    @Override
    public SSLEngine createClientSSLEngine(String hostname, int port) {
      return tls.outgoing(hostname + ":" + port);
    }

    @Override
    public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
      return Option.empty();
    }

    @Override
    public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
      return Option.empty();
    }
  }

  /** Sends a message to an actor that does not exist. A node logs each such message. */
  void greet(NodeProcess node) {
    String actor = node.self().get("address") + "/user/" + actor();
    ActorRefResolver.get(system).<String>resolveActorRef(actor).tell("hello");
  }

  /** Whether a node has received a message. */
  boolean hasReached(NodeProcess node) {
    return node.jvm().output().contains(actor());
  }

  private String actor() {
    return "greeted-by-" + name;
  }

  @Override
  public void close() {
    system.terminate();
    tls.close();
    certificates.close();
  }

  @Override
  public String toString() {
    return name;
  }
}
