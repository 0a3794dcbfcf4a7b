package io.gramme.pb.connection;

import io.gramme.api.access.Peer;
import io.gramme.api.socket.ServerTls;
import io.gramme.api.socket.SocketOwner;
import io.gramme.api.socket.SocketWait;
import io.gramme.core.model.Network;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.PortServices;
import io.gramme.pb.frame.FrameHead;
import io.gramme.pb.route.Exchange;
import io.gramme.platform.stats.SlowRequests;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A client in one actor system. The two stages of its stream share it. Other threads only send
 * {@link Order}s.
 */
final class Connection implements SocketOwner {

  /** The bytes beyond a message that one read takes. */
  static final int READ_AHEAD_BYTES = 8 << 10;

  final Client client;
  final Place place;
  final ConnectionSettings settings;

  /** The time in which the client sends nothing inside a frame. */
  final SocketWait forBytes = new SocketWait("receive");

  /** The time in which the socket accepts no more of a response. */
  final SocketWait forRoom = new SocketWait("send");

  private final Connections all;
  private final PortServices services;
  private final boolean isProtected;
  private final CompletableFuture<Consumer<Order>> receiver = new CompletableFuture<>();
  private boolean isLeaving;
  private boolean isHandedOver;

  Connection(Client client, Connections all, ConnectionSettings settings, PortServices services) {
    this.client = client;
    this.place = new Place(client, services.shared(), () -> order(Order.RESET));
    this.all = all;
    this.settings = settings;
    this.services = services;
    this.isProtected = Network.anyContains(settings.plainFrom(), client.address);
  }

  /** Sends an order, at the latest when the stream has started. Thread-safe. */
  void order(Order order) {
    receiver.thenAccept(it -> it.accept(order));
  }

  /** Reports that the stream has started. */
  void open(Consumer<Order> orders) {
    receiver.complete(orders);
  }

  /** Begins the request of a frame. Each one checks the certificate of the client again. */
  Exchange begin(FrameHead head) {
    Transport transport = client.transport;
    Peer peer =
        new Peer(client.address, isProtected || transport.isEncrypted(), transport.certificate());
    return new Exchange(head, new Call(services, peer, client.state));
  }

  /** The TLS of a node that has a certificate. */
  ServerTls tls() {
    return services.shared().tls().orElseThrow();
  }

  /**
   * Adds a slow request that has waited for the socket to the list of the node.
   *
   * @param startNanos the arrival of its first byte, as {@link System#nanoTime}
   */
  void recordWaits(long startNanos) {
    if (!forBytes.hasWaited() && !forRoom.hasWaited()) return;
    SlowRequests slow = services.admin().slowRequests();
    long now = System.nanoTime();
    forBytes.endRequest(slow, startNanos, now);
    forRoom.endRequest(slow, startNanos, now);
  }

  /** Keeps the socket open when the stream ends. */
  void leave() {
    isLeaving = true;
  }

  @Override
  public boolean isLeaving() {
    return isLeaving;
  }

  @Override
  public int maxReadBytes() {
    return (int) Math.min(Integer.MAX_VALUE, client.frames.missingBytes() + READ_AHEAD_BYTES);
  }

  @Override
  public void handOver() {
    isHandedOver = true;
  }

  @Override
  public void onReleased() {
    all.remove(this, isHandedOver);
  }
}
