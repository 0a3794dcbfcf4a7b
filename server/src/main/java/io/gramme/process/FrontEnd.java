package io.gramme.process;

import com.typesafe.config.Config;
import io.gramme.api.PortServices;
import io.gramme.api.SharedByPorts;
import io.gramme.api.connection.ConnectionSettings;
import io.gramme.api.socket.OpenFiles;
import io.gramme.cluster.tls.Certificates;
import io.gramme.config.ListeningAddress;
import io.gramme.config.NodeSettings;
import io.gramme.config.PbSettings;
import io.gramme.config.RedisSettings;
import io.gramme.config.SettingRefusedException;
import io.gramme.http.HttpPorts;
import io.gramme.http.HttpServer;
import io.gramme.http.HttpSettings;
import io.gramme.http.OperatorPort;
import io.gramme.http.admin.SecurityServices;
import io.gramme.http.probe.HttpKeyClient;
import io.gramme.http.probe.HttpPeerProbe;
import io.gramme.http.probe.MemberLink;
import io.gramme.http.probe.PeerClocks;
import io.gramme.http.route.Services;
import io.gramme.node.Node;
import io.gramme.node.NodeServices;
import io.gramme.pb.PbPort;
import io.gramme.pb.PbServer;
import io.gramme.redis.RedisPort;
import io.gramme.redis.RedisServer;
import io.gramme.redis.change.RedisKind;
import io.gramme.request.consensus.ChangeKinds;
import io.gramme.service.ProtobufPort;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ports of a node for clients and operators.
 *
 * @param reload the settings of the process
 * @param clocks the clock differences of peers, which the server adds to the metrics
 * @param peers the client for other nodes
 * @param certificates the certificate of the node, if it has one
 * @param ports stay open from one start of the node to the next
 * @param pb stays open too
 * @param redis stays open too
 */
record FrontEnd(
    ReloadedSettings reload,
    PeerClocks clocks,
    HttpPeerProbe peers,
    Optional<Certificates> certificates,
    HttpPorts ports,
    PbPort pb,
    RedisPort redis) {

  /** Every node runs the changes of all ports, also of those that it does not open. */
  static final ChangeKinds CHANGE_KINDS = ChangeKinds.with(RedisKind.ALL);

  private static final Logger LOG = LoggerFactory.getLogger(FrontEnd.class);

  /** The Protocol Buffers port of a process. It is not open yet. */
  static PbPort pbPort(Config config) {
    HttpSettings http = HttpSettings.from(config);
    int artery = NodeSettings.from(config).arteryBasePort();
    int redis = RedisSettings.from(config).port();
    return new PbPort(
        PbSettings.from(config),
        port ->
            port == http.port()
                || port == redis
                || port == http.operators().port()
                || port >= artery && port < artery + NodeSettings.PORTS_PER_NODE);
  }

  /**
   * Requires that the ports are free.
   *
   * @throws SettingRefusedException if an address is in use or not available
   */
  static void requireFreePorts(HttpSettings settings, PbSettings pb, RedisSettings redis) {
    new ListeningAddress(settings.host(), settings.port(), "gramme.http.host, gramme.http.port")
        .requireFree();
    OperatorPort operators = settings.operators();
    if (operators.isOpen())
      new ListeningAddress(
              operators.host(), operators.port(), "gramme.operators.host, gramme.operators.port")
          .requireFree();
    if (pb.isPortRequired()) pb.address().requireFree();
    if (redis.isOpen()) redis.address().requireFree();
  }

  /** The warning for a default port that another process uses; empty if there is none. */
  static Optional<String> defaultPortWarning(PbSettings pb) {
    try {
      if (pb.isOpen() && !pb.isPortRequired()) pb.address().requireFree();
      return Optional.empty();
    } catch (SettingRefusedException e) {
      return Optional.of(
          e.getMessage() + ". It serves only HTTP. Set another port, or 0 for none.");
    }
  }

  /**
   * Opens the ports of a node that has just started. If it cannot listen, the node stops.
   *
   * @throws CompletionException if it cannot listen for HTTP; the cause has the reason
   * @throws SettingRefusedException if it cannot listen at a set port for Protocol Buffers or Redis
   */
  void open(Node node) {
    reload.attach(node);
    HttpSettings settings = HttpSettings.from(reload.current());
    SharedByPorts shared = shared(node, settings);
    shared.metrics().add(clocks::samples);
    try {
      // A node that is ready over HTTP serves all its ports.
      openBinaryPorts(node, settings, shared);
      openHttp(node, settings, shared);
      node.services().startNightlyBackups(member -> new MemberLink(peers, member));
      node.onPortsOpen();
    } catch (CompletionException | SettingRefusedException e) {
      node.stop();
      node.whenEnded().toCompletableFuture().join();
      throw e;
    }
  }

  private void openBinaryPorts(Node node, HttpSettings http, SharedByPorts shared) {
    NodeServices of = node.services();
    var services =
        new PortServices(
            of.keyValue(),
            of.bulk(),
            of.listing(),
            of.queries(),
            of.buckets(),
            of.admin(),
            shared,
            reload::limits);
    new PbServer(node.system(), pb, connectionSettings(http), services, node::isRestarting)
        .bind()
        .toCompletableFuture()
        .join();
    of.publish(new ProtobufPort(pb.port(), pb::connections));
    if (pb.port() > 0)
      LOG.info("Serving Protocol Buffers at {}:{}", pb.settings().host().inUrl(), pb.port());
    new RedisServer(node.system(), redis, connectionSettings(http), services, node::isRestarting)
        .bind()
        .toCompletableFuture()
        .join();
    RedisSettings own = redis.settings();
    if (!own.isOpen()) return;
    of.publishRedisPort(own.port());
    LOG.info("Serving Redis clients at {}:{}", own.host().inUrl(), own.port());
  }

  /** The settings of HTTP that apply to the binary ports too. */
  static ConnectionSettings connectionSettings(HttpSettings http) {
    return new ConnectionSettings(
        http.listener().headTimeout(),
        http.bodyTimeout(),
        http.shutdownTimeout(),
        http.maxDrainedBytes(),
        http.listener().plainFrom());
  }

  private void openHttp(Node node, HttpSettings settings, SharedByPorts shared) {
    NodeServices nodeServices = node.services();
    var server =
        new HttpServer(
            node.system(),
            settings,
            new Services(
                nodeServices.keyValue(),
                nodeServices.bulk(),
                nodeServices.listing(),
                nodeServices.queries(),
                nodeServices.indexBuilds(),
                nodeServices.feeds(),
                nodeServices.buckets(),
                nodeServices.admin(),
                nodeServices.overview(),
                nodeServices.ringAdmin(),
                nodeServices.backups(),
                new SecurityServices(
                    nodeServices.access(),
                    nodeServices.nodeLevels(),
                    nodeServices.ringKeys(new HttpKeyClient(peers)),
                    peers::self),
                reload,
                shared.metrics()),
            shared,
            ports,
            node::isRestarting);
    var binding = server.bind().toCompletableFuture().join();
    LOG.info("Serving HTTP at {}:{}", settings.host().inUrl(), binding.localAddress().getPort());
    OperatorPort operators = settings.operators();
    if (operators.isOpen())
      LOG.info(
          "Serving operators and other nodes at {}:{}", operators.host().inUrl(), operators.port());
  }

  private SharedByPorts shared(Node node, HttpSettings settings) {
    IntStream.Builder wanted = IntStream.builder().add(settings.listener().maxConnections());
    wanted.add(pb.settings().isOpen() ? pb.settings().maxConnections() : 0);
    if (redis.settings().isOpen()) wanted.add(redis.settings().maxConnections());
    return SharedByPorts.open(
        node.system(),
        SharedByPorts.Sources.of(node.services()),
        settings.bytesInFlightLimit(),
        certificates,
        OpenFiles.dividedAmong(wanted.build().toArray()));
  }
}
