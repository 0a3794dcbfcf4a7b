package io.gramme.api.socket;

import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * The stage that reads and writes the socket of a client, on the thread of its stream. Pekko's own
 * stage uses a second actor for this, which adds five messages to each request.
 *
 * <pre>
 *   server ── toClient ──▶ socket ── fromClient ──▶ server
 * </pre>
 */
final class SocketStage extends GraphStage<FlowShape<ByteString, ByteString>> {

  final Inlet<ByteString> toClient = Inlet.create("Socket.toClient");
  final Outlet<ByteString> fromClient = Outlet.create("Socket.fromClient");

  private final FlowShape<ByteString, ByteString> shape = FlowShape.of(toClient, fromClient);
  private final ClientSocket socket;
  private final Sockets sockets;
  private final Connections connections;
  private final Connection connection;

  /**
   * @param socket the stage closes it, unless the connection leaves its stream
   */
  SocketStage(
      ClientSocket socket, Sockets sockets, Connections connections, Connection connection) {
    this.socket = socket;
    this.sockets = sockets;
    this.connections = connections;
    this.connection = connection;
  }

  @Override
  public FlowShape<ByteString, ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new SocketLogic(this, socket, sockets, connections, connection);
  }
}
