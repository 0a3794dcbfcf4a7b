package io.gramme.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Deploy;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.remote.RemoteScope;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A process that reaches the port of the actors must not be able to start actors in the node. */
class RemoteDeploymentTest {

  private static final String ANY_CLASS = "pekko.remote.deployment.enable-allow-list = off";

  /** An actor system outside the cluster, with remote deployment switched on. */
  private static final String OTHER_SYSTEM =
      "pekko { actor.provider = remote, remote.use-unsafe-remote-features-outside-cluster = on }";

  private static final Queue<String> STARTED = new ConcurrentLinkedQueue<>();

  /** Records the system in which it started. */
  public static final class DeployedActor extends AbstractActor {

    @Override
    public void preStart() {
      STARTED.add(getContext().system().name());
    }

    @Override
    public Receive createReceive() {
      return emptyBehavior();
    }
  }

  private final Logger logger = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final ActorSystem otherSystem = system("other", OTHER_SYSTEM);

  @BeforeEach
  void listen() {
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void end() {
    // Do not wait: its guardian waits for the actor that the other system has not started.
    otherSystem.terminate();
    logger.detachAppender(log);
  }

  private static ActorSystem system(String name, String settings) {
    return ActorSystem.create(
        name,
        ConfigFactory.parseString(
                settings
                    + """

                    pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                    pekko.persistence.journal.auto-start-journals = []
                    pekko.persistence.snapshot-store.auto-start-snapshot-stores = []
                    """)
            .withFallback(ConfigFactory.parseResources("gramme-node.conf"))
            .withFallback(ConfigFactory.defaultReference())
            .resolve());
  }

  private void deployTo(ActorSystem target) {
    RemoteScope scope = new RemoteScope(Cluster.get(target).selfAddress());
    otherSystem.actorOf(Props.create(DeployedActor.class).withDeploy(new Deploy(scope)));
  }

  @Test
  void rejectsRemoteDeploymentWithDefaultConfiguration() {
    ActorSystem node = system("shipped", "");
    try {
      deployTo(node);
      await().until(() -> hasLogged("Received command to create remote Actor"));
      assertThat(STARTED).doesNotContain("shipped");
    } finally {
      TestKit.shutdownActorSystem(node);
    }
  }

  @Test
  void acceptsRemoteDeploymentWithoutAllowList() {
    ActorSystem node = system("open", ANY_CLASS);
    try {
      deployTo(node);
      await().until(() -> STARTED.contains("open"));
    } finally {
      TestKit.shutdownActorSystem(node);
    }
  }

  private boolean hasLogged(String message) {
    return log.list.stream().anyMatch(event -> event.getFormattedMessage().contains(message));
  }
}
