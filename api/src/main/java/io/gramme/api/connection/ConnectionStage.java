package io.gramme.api.connection;

import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * The stage that responds to the frames of one client. It and the socket are the whole stream.
 *
 * <pre>
 *   socket ── fromClient ──▶ stage ── toClient ──▶ socket
 * </pre>
 */
final class ConnectionStage extends GraphStage<FlowShape<ByteString, ByteString>> {

  final Inlet<ByteString> fromClient = Inlet.create("Connection.fromClient");
  final Outlet<ByteString> toClient = Outlet.create("Connection.toClient");
  private final FlowShape<ByteString, ByteString> shape = FlowShape.of(fromClient, toClient);
  private final Connection<?> connection;

  ConnectionStage(Connection<?> connection) {
    this.connection = connection;
  }

  @Override
  public FlowShape<ByteString, ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new ConnectionLogic(this, connection);
  }
}
