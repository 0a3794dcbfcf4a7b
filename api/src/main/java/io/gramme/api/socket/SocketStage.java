package io.gramme.api.socket;

import java.nio.channels.SocketChannel;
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
public final class SocketStage extends GraphStage<FlowShape<ByteString, ByteString>> {

  final Inlet<ByteString> toClient = Inlet.create("Socket.toClient");
  final Outlet<ByteString> fromClient = Outlet.create("Socket.fromClient");

  private final FlowShape<ByteString, ByteString> shape = FlowShape.of(toClient, fromClient);
  private final SocketChannel channel;
  private final Sockets sockets;
  private final SocketWait forRoom;
  private final SocketOwner owner;

  /**
   * @param channel connected, and not blocking. The stage closes it, unless the owner is leaving
   * @param forRoom sums the time in which the socket accepts no bytes
   */
  public SocketStage(
      SocketChannel channel, Sockets sockets, SocketWait forRoom, SocketOwner owner) {
    this.channel = channel;
    this.sockets = sockets;
    this.forRoom = forRoom;
    this.owner = owner;
  }

  @Override
  public FlowShape<ByteString, ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new SocketLogic(this, channel, sockets, forRoom, owner);
  }
}
