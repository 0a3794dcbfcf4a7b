package io.gramme.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.platform.wire.ShippedConfig;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import org.junit.jupiter.api.Test;
import scala.Option;

class TransportDeadlineTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  private final CountDownLatch connecting = new CountDownLatch(1);

  /** Without an engine, a connection of Pekko neither opens nor ends. */
  private final class NoEngines implements SSLEngineProvider {

    @Override
    public SSLEngine createServerSSLEngine(String hostname, int port) {
      throw new IllegalStateException("no engine");
    }

    @Override
    public SSLEngine createClientSSLEngine(String hostname, int port) {
      connecting.countDown();
      throw new IllegalStateException("no engine");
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

  @Test
  void stopsActorSystemWithStalledConnection() throws Exception {
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "gramme",
            ActorSystemSetup.create(
                BootstrapSetup.create(
                    ConfigFactory.parseString("pekko.remote.artery.transport = tls-tcp")
                        .withFallback(ShippedConfig.load())),
                SSLEngineProviderSetup.create(any -> new NoEngines())));
    TransportDeadline.set(system);
    String peer = "pekko://gramme@127.0.0.1:1/user/any";
    ActorRefResolver.get(system).<String>resolveActorRef(peer).tell("hello");
    assertThat(connecting.await(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();
    system.terminate();
    assertThat(system.getWhenTerminated().toCompletableFuture()).succeedsWithin(LONG);
  }
}
