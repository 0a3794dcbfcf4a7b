package io.gramme.http.connection;

import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * The stage between a client's connection and the HTTP library. The stage parses the client's
 * bytes. The library receives one request at a time, in the form of {@link PlainRequest}, and
 * writes all responses. The stage reads the next request when the library is ready for it.
 *
 * <pre>
 *   library ── fromLibrary ──▶ toClient ──▶ client
 *   library ◀── toLibrary ── fromClient ◀── client
 * </pre>
 */
final class ConnectionStage
    extends GraphStage<BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound>> {

  final Inlet<SslTlsOutbound> fromLibrary = Inlet.create("Connection.fromLibrary");
  final Outlet<ByteString> toClient = Outlet.create("Connection.toClient");
  final Inlet<ByteString> fromClient = Inlet.create("Connection.fromClient");
  final Outlet<SslTlsInbound> toLibrary = Outlet.create("Connection.toLibrary");

  private final BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound> shape =
      BidiShape.of(fromLibrary, toClient, fromClient, toLibrary);
  private final Connections connections;
  private final Connection connection;
  private final PendingRequests requests;
  private final Responder responder;
  private final ListenerSettings settings;
  private final ByteString first;

  /**
   * @param first the bytes of the client that the {@link Acceptor} has read
   */
  ConnectionStage(
      Connections connections,
      Connection connection,
      PendingRequests requests,
      Responder responder,
      ListenerSettings settings,
      ByteString first) {
    this.connections = connections;
    this.connection = connection;
    this.requests = requests;
    this.responder = responder;
    this.settings = settings;
    this.first = first;
  }

  @Override
  public BidiShape<SslTlsOutbound, ByteString, ByteString, SslTlsInbound> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new ConnectionLogic(this, connections, connection, requests, responder, settings, first);
  }
}
