package io.gramme.api.connection;

import io.gramme.api.PortServices;
import io.gramme.api.access.Peer;
import io.gramme.api.socket.ServerTls;
import io.gramme.api.socket.SocketOwner;
import io.gramme.api.socket.SocketWait;
import io.gramme.core.model.Network;
import io.gramme.platform.stats.SlowRequests;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A client in one actor system. The two stages of its stream share it. Other threads only send
 * {@link Order}s.
 */
public final class Connection<S extends ClientState> implements SocketOwner {

  /** The bytes beyond a message that one read takes. */
  static final int READ_AHEAD_BYTES = 8 << 10;

  final Client<S> client;
  final Place place;
  private final ConnectionSettings settings;

  /** The time in which the client sends nothing inside a frame. */
  private final SocketWait forBytes = new SocketWait("receive");

  /** The time in which the socket accepts no more of a response. */
  final SocketWait forRoom = new SocketWait("send");

  private final Connections<S> all;
  private final PortServices services;
  private final boolean isProtected;
  private final CompletableFuture<Consumer<Order>> receiver = new CompletableFuture<>();
  private Runnable wake = () -> {};
  private boolean isLeaving;
  private boolean isHandedOver;
  private volatile boolean isReset;

  Connection(
      Client<S> client, Connections<S> all, ConnectionSettings settings, PortServices services) {
    this.client = client;
    this.place = new Place(client, services.shared(), () -> order(Order.RESET));
    this.all = all;
    this.settings = settings;
    this.services = services;
    this.isProtected = Network.anyContains(settings.plainFrom(), client.address);
  }

  /** Sends an order, at the latest when the stream has started. Thread-safe. */
  public void order(Order order) {
    receiver.thenAccept(it -> it.accept(order));
  }

  /**
   * Reports that the stream has started.
   *
   * @param wake lets the conversation continue
   */
  void open(Consumer<Order> orders, Runnable wake) {
    this.wake = wake;
    receiver.complete(orders);
  }

  Conversation converse(Deadline deadline, Conversation.Shell shell) {
    return all.conversations().begin(this, deadline, shell);
  }

  /** What the protocol keeps for the client. */
  public S state() {
    return client.state;
  }

  public Transport transport() {
    return client.transport;
  }

  public ConnectionSettings settings() {
    return settings;
  }

  public PortServices services() {
    return services;
  }

  /** Whether users are enforced, and the client has named none. */
  public boolean lacksLogin() {
    return !client.hasLogin() && services.shared().access().isEnforced();
  }

  /** The sender of the next request. Each call checks the certificate of the client again. */
  public Peer peer() {
    Transport transport = client.transport;
    return new Peer(
        client.address, isProtected || transport.isEncrypted(), transport.certificate());
  }

  /** Reports that the client has begun a request, and sends nothing. */
  public void onStalled(long nowNanos) {
    forBytes.begin(nowNanos);
  }

  /** Reports that bytes of the client have arrived. */
  public void onBytes() {
    if (forBytes.isWaiting()) forBytes.end(System.nanoTime());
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
  public void recordWaits(long startNanos) {
    if (!forBytes.hasWaited() && !forRoom.hasWaited()) return;
    SlowRequests slow = services.admin().slowRequests();
    long now = System.nanoTime();
    forBytes.endRequest(slow, startNanos, now);
    forRoom.endRequest(slow, startNanos, now);
  }

  /** Keeps the socket open when the stream ends. */
  public void leave() {
    isLeaving = true;
  }

  @Override
  public boolean isLeaving() {
    return isLeaving;
  }

  @Override
  public int maxReadBytes() {
    return (int) Math.min(Integer.MAX_VALUE, client.state.missingBytes() + READ_AHEAD_BYTES);
  }

  @Override
  public boolean outlastsClient() {
    return client.state.mayIgnoreResponses();
  }

  @Override
  public void onReset() {
    isReset = true;
  }

  /** Whether the client has gone without an orderly close. Thread-safe. */
  public boolean isReset() {
    return isReset;
  }

  @Override
  public void onBlocked() {
    wake.run();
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
