package io.gramme.http.app;

import io.gramme.api.SharedByPorts;
import io.gramme.api.socket.OpenFiles;
import io.gramme.config.ListeningAddress;
import io.gramme.http.HttpPorts;
import io.gramme.http.HttpServer;
import io.gramme.http.HttpSettings;
import io.gramme.http.OperatorPort;
import io.gramme.http.admin.SecurityServices;
import io.gramme.http.probe.HttpPeerProbe;
import io.gramme.http.probe.PeerClocks;
import io.gramme.http.route.Services;
import io.gramme.node.Node;
import io.gramme.node.NodeServices;
import io.gramme.tls.Certificates;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP ports of a node.
 *
 * @param reload the settings of the process
 * @param clocks the clock differences of peers, which the server adds to the metrics
 * @param peers the client for other nodes
 * @param certificates the certificate of the node, if it has one
 * @param ports stay open from one start of the node to the next
 */
record FrontEnd(
    ReloadedSettings reload,
    PeerClocks clocks,
    HttpPeerProbe peers,
    Optional<Certificates> certificates,
    HttpPorts ports) {

  private static final Logger LOG = LoggerFactory.getLogger(FrontEnd.class);

  /**
   * Requires that the ports are free.
   *
   * @throws io.gramme.config.SettingRefusedException if an address is in use or not available
   */
  static void requireFreePorts(HttpSettings settings) {
    new ListeningAddress(settings.host(), settings.port(), "gramme.http.host, gramme.http.port")
        .requireFree();
    OperatorPort operators = settings.operators();
    if (operators.isOpen())
      new ListeningAddress(
              operators.host(), operators.port(), "gramme.operators.host, gramme.operators.port")
          .requireFree();
  }

  /**
   * Opens the ports of a node that has just started. If it cannot listen, the node stops.
   *
   * @throws CompletionException if it cannot listen; the cause has the reason
   */
  void open(Node node) {
    reload.attach(node);
    HttpSettings settings = HttpSettings.from(reload.current());
    NodeServices nodeServices = node.services();
    SharedByPorts shared = shared(node, settings);
    shared.metrics().add(clocks::samples);
    var server =
        new HttpServer(
            node.system(),
            settings,
            new Services(
                nodeServices.keyValue(),
                nodeServices.listing(),
                nodeServices.buckets(),
                nodeServices.admin(),
                nodeServices.overview(),
                nodeServices.ringAdmin(),
                nodeServices.backups(),
                new SecurityServices(nodeServices.access(), nodeServices.nodeLevels(), peers::self),
                reload,
                shared.metrics()),
            shared,
            ports,
            node::isRestarting);
    try {
      var binding = server.bind().toCompletableFuture().join();
      LOG.info("Serving HTTP at {}:{}", settings.host().inUrl(), binding.localAddress().getPort());
      OperatorPort operators = settings.operators();
      if (operators.isOpen())
        LOG.info(
            "Serving operators and other nodes at {}:{}",
            operators.host().inUrl(),
            operators.port());
    } catch (CompletionException e) {
      node.stop();
      node.whenEnded().toCompletableFuture().join();
      throw e;
    }
  }

  private SharedByPorts shared(Node node, HttpSettings settings) {
    return SharedByPorts.open(
        node.system(),
        SharedByPorts.Sources.of(node.services()),
        settings.bytesInFlightLimit(),
        certificates,
        OpenFiles.dividedAmong(settings.listener().maxConnections()));
  }
}
