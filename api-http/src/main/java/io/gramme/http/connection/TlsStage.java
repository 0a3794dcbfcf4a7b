package io.gramme.http.connection;

import io.gramme.api.limits.ConnectionBudget;
import io.gramme.api.socket.ServerTls;
import io.gramme.api.socket.TlsChannel;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * The stage between a client that uses TLS and {@link ConnectionStage}.
 *
 * <pre>
 *   ConnectionStage ── fromServer ──▶ toClient ──▶ client
 *   ConnectionStage ◀── toServer ── fromClient ◀── client
 * </pre>
 */
final class TlsStage extends GraphStage<BidiShape<ByteString, ByteString, ByteString, ByteString>> {

  final Inlet<ByteString> fromServer = Inlet.create("Tls.fromServer");
  final Outlet<ByteString> toClient = Outlet.create("Tls.toClient");
  final Inlet<ByteString> fromClient = Inlet.create("Tls.fromClient");
  final Outlet<ByteString> toServer = Outlet.create("Tls.toServer");

  private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
      BidiShape.of(fromServer, toClient, fromClient, toServer);
  private final Connection connection;
  private final ServerTls tls;
  private final TlsChannel channel;
  private final ConnectionBudget.Share memory;
  private final ByteString first;

  /**
   * @param channel a new one, or that of an earlier stream of the connection
   * @param first the bytes of the client that the {@link Acceptor} has read
   */
  TlsStage(
      Connection connection,
      ServerTls tls,
      TlsChannel channel,
      ConnectionBudget.Share memory,
      ByteString first) {
    this.connection = connection;
    this.tls = tls;
    this.channel = channel;
    this.memory = memory;
    this.first = first;
  }

  @Override
  public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new TlsLogic(this, connection, tls, channel, memory, first);
  }
}
