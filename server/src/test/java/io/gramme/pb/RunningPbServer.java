package io.gramme.pb;

import io.gramme.api.PortServices;
import io.gramme.config.PbSettings;
import io.gramme.http.HttpSettings;
import io.gramme.http.RunningServer;
import io.gramme.process.WholeNode;

/** A {@link RunningServer} that also serves Protocol Buffers. */
public final class RunningPbServer implements AutoCloseable {

  public final RunningServer http;
  private final PbPort port;

  private RunningPbServer(RunningServer http, PbPort port) {
    this.http = http;
    this.port = port;
    HttpSettings settings = HttpSettings.from(http.config);
    var connections = WholeNode.connectionSettings(settings);
    var services =
        new PortServices(
            http.store,
            http.bulk,
            http.listing,
            http.queries,
            http.buckets,
            http.admin,
            http.shared,
            settings::limits);
    new PbServer(http.system, port, connections, services, () -> http.isRestarting)
        .bind()
        .toCompletableFuture()
        .join();
  }

  public static RunningPbServer with(String overrides) {
    RunningServer http =
        RunningServer.with(overrides + "\ngramme.pb.port = " + WholeNode.freePort());
    return new RunningPbServer(http, new PbPort(PbSettings.from(http.config), own -> false));
  }

  /** The server of the next actor system, after {@link RunningServer#beginRestart}. */
  RunningPbServer next() {
    return new RunningPbServer(http.next(), port);
  }

  public PbConnection connect() {
    return new PbConnection(port.port());
  }

  public PbConnection connectFrom(String address) {
    return new PbConnection(port.port(), address);
  }

  /** The bytes that requests and responses have reserved. */
  public long reservedBytes() {
    return http.shared.memory().taken();
  }

  /** The metrics in Prometheus' format. */
  String metrics() {
    return http.shared.metrics().text().toCompletableFuture().join();
  }

  @Override
  public void close() {
    http.close();
  }
}
