package io.gramme.redis;

import io.gramme.api.PortServices;
import io.gramme.api.connection.Acceptor;
import io.gramme.api.connection.ConnectionSettings;
import io.gramme.api.connection.PortServer;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Lifetime;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.connection.RedisClient;
import io.gramme.redis.connection.RedisConversation;
import io.gramme.redis.keys.KeyQueues;
import io.gramme.redis.keys.ScriptTexts;
import io.gramme.service.metrics.MetricSample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Redis server of one node, in one actor system. */
public final class RedisServer {

  private static final Logger LOG = LoggerFactory.getLogger(RedisServer.class);

  private final RedisPort port;
  private final PortServices services;
  private final PortServer server;
  private boolean hasFailedToListen;

  /**
   * @param port the port of the process
   * @param isRestarting whether another server follows when the actor system ends
   */
  public RedisServer(
      ActorSystem<?> system,
      RedisPort port,
      ConnectionSettings settings,
      PortServices services,
      BooleanSupplier isRestarting) {
    this.port = port;
    this.services = services;
    this.server = new PortServer(system, settings, services, isRestarting);
  }

  /**
   * Starts to serve, if the process has the port.
   *
   * @throws io.gramme.config.SettingRefusedException if the port is in use
   */
  public CompletionStage<Done> bind() {
    services.metrics().add(this::metrics);
    return port.open(services.shared().files())
        .map(this::serve)
        .orElseGet(() -> CompletableFuture.completedStage(Done.getInstance()));
  }

  private List<MetricSample> metrics() {
    List<MetricSample> all = new ArrayList<>();
    all.add(MetricSample.of(Metric.REDIS_CONNECTIONS, port.connections()));
    for (Reason reason : Reason.values())
      all.add(
          new MetricSample(
              Metric.REDIS_REFUSALS,
              reason.label(),
              services.admin().refusedCommands().total(reason)));
    return all;
  }

  private CompletionStage<Done> serve(Acceptor<RedisClient> acceptor) {
    KeyQueues queues =
        new KeyQueues(
            services.store(), this::lifetimeOf, () -> services.limits().get().maxValueBytes());
    ScriptTexts scripts = new ScriptTexts();
    QuorumGate gate = new QuorumGate(acceptor.isListening(), System.nanoTime());
    server.repeat(
        () -> follow(gate.update(services.admin().isCutOff(), System.nanoTime()), acceptor));
    return server.serve(
        acceptor,
        (connection, deadline, shell) ->
            new RedisConversation(connection, deadline, shell, queues, scripts));
  }

  private Lifetime lifetimeOf(Bucket bucket) {
    return services.buckets().of(bucket).map(BucketProperties::lifetime).orElse(Lifetime.ENDLESS);
  }

  private void follow(boolean isOpen, Acceptor<?> acceptor) {
    if (isOpen == acceptor.isListening()) return;
    if (isOpen) {
      listenAgain(acceptor);
    } else {
      acceptor.suspend();
      LOG.warn(
          "Redis port closed: this node reaches no quorum for more than half of the partitions");
    }
  }

  private void listenAgain(Acceptor<?> acceptor) {
    try {
      acceptor.listen();
      hasFailedToListen = false;
      if (acceptor.isListening())
        LOG.info("Redis port opened again: this node reaches its quorums");
    } catch (IOException e) {
      if (!hasFailedToListen)
        LOG.warn("{}. It keeps trying.", port.settings().address().refused(e).getMessage());
      hasFailedToListen = true;
    }
  }
}
