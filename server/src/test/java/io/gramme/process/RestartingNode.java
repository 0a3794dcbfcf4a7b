package io.gramme.process;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.config.Configuration;
import io.gramme.config.RedisSettings;
import io.gramme.core.causality.SteadyClock;
import io.gramme.http.HttpPorts;
import io.gramme.http.probe.HttpPeerProbe;
import io.gramme.http.probe.PeerClocks;
import io.gramme.http.probe.RingHttpClient;
import io.gramme.http.probe.RingProbe;
import io.gramme.node.Node;
import io.gramme.node.Protection;
import io.gramme.redis.RedisPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A node in this process that starts its actors again when it asks for that, as {@link NodeProgram}
 * does. A node needs this to set outdated data aside, or to join a larger Pekko cluster.
 */
public final class RestartingNode {

  private static final Config DEFAULTS = Configuration.load();

  private final Config config;
  private final Protection protection;
  private final HttpPeerProbe probe;
  private final PeerClocks clocks = new PeerClocks();
  private final SteadyClock clock;
  private final FrontEnd frontEnd;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private Node node;
  private boolean isStopping;

  /** Starts a node with these settings, and returns when its ports are open. */
  public RestartingNode(String settings) {
    config = ConfigFactory.parseString(settings).withFallback(DEFAULTS);
    try {
      protection = Protection.open(config);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    probe = new HttpPeerProbe(Duration.ofSeconds(2), Map.of(), protection.tls());
    clock = Node.clock(config, clocks::latest);
    frontEnd =
        new FrontEnd(
            new ReloadedSettings(config, () -> config),
            clocks,
            probe,
            protection.certificates(),
            new HttpPorts(),
            FrontEnd.pbPort(config),
            new RedisPort(RedisSettings.from(config)));
    start();
  }

  private synchronized void start() {
    RingHttpClient client = new RingHttpClient(probe);
    RingProbe peers = new RingProbe(probe, clocks);
    node =
        Node.start(
            config,
            new Node.PeerClients(peers, client, client, client, clock, protection),
            FrontEnd.CHANGE_KINDS);
    frontEnd.open(node);
    node.whenEnded()
        .thenAcceptAsync(this::onEnded, task -> new Thread(task, "restart").start())
        .exceptionally(failure -> {
          ended.completeExceptionally(failure);
          return null;
        });
    if (isStopping) node.stop();
  }

  /** The ports stay open during a restart, so only the next start can close them. */
  private void onEnded(Node.StopReason reason) {
    if (reason == Node.StopReason.RESTART) start();
    else ended.complete(null);
  }

  /** Stops the node, and waits until its data directory is closed. */
  public void stop() {
    synchronized (this) {
      isStopping = true;
      node.stop();
    }
    try {
      ended.orTimeout(2, TimeUnit.MINUTES).join();
    } finally {
      probe.close();
      protection.close();
    }
  }
}
