package io.gramme.http.connection;

import io.gramme.api.access.Peer;
import io.gramme.api.access.PlainRequests;
import io.gramme.api.access.Requester;
import io.gramme.api.socket.SocketWait;
import io.gramme.http.exchange.Client;
import io.gramme.platform.stats.SlowRequests;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.stream.stage.AsyncCallback;

/**
 * The state of one connection. Only the thread of its stream changes the state. Other threads read
 * it and send {@link Order}s; they also begin and end the wait of a request, and report its
 * rejection.
 */
final class Connection implements Client, Order.Receiver {

  /** The phase of a connection. */
  enum Phase {
    /** No byte of a request has arrived. */
    IDLE,
    /** A TLS handshake has begun. */
    HANDSHAKE,
    /** A part of a request head has arrived. */
    READING_HEAD,
    /** A part of a small request body has arrived. */
    READING_BODY,
    /** A request is in flight. */
    RESPONDING,
    /** The server has sent the last response, and the client has not closed its side. */
    CLOSING
  }

  /** The number of bytes that a connection may hold without a reservation. */
  private static final int FREE_BYTES = 16 << 10;

  /** The time in which the client sends nothing inside a request. */
  final SocketWait forBytes = new SocketWait("receive");

  /** The time in which the socket accepts no more of a response. */
  final SocketWait forRoom = new SocketWait("send");

  /** The start of the stream, as {@link System#nanoTime}. */
  final long openedNanos = System.nanoTime();

  /** Whether bytes of a further request have arrived with the last one. */
  boolean isPipelining;

  private final ConnectionLimits limits;
  private final PlainRequests plainRequests;
  private final SlowRequests slow;
  private final InetAddress address;
  private final Requester requester;
  private final boolean isProtected;
  private volatile boolean isHttps;
  private volatile Supplier<Optional<String>> certificate = Optional::empty;
  private Optional<AsyncCallback<Order>> orders = Optional.empty();
  private long heldBytes;
  private boolean isLeaving;
  private volatile Phase phase = Phase.IDLE;
  private volatile boolean isSending;
  private volatile boolean hasRequest;
  private volatile long sinceNanos = System.nanoTime();
  private volatile long requestStartNanos = sinceNanos;
  private volatile boolean isWaiting;
  private volatile boolean isRetired;

  /** Guarded by this. Completed when the client disconnects, replaced when a request ends. */
  private CompletableFuture<Void> disconnected = new CompletableFuture<>();

  /**
   * @param address the address of the client
   * @param isProtected whether plain requests of the client count as encrypted
   * @param plainRequests counts the other plain requests
   * @param slow receives the slow requests that waited for the socket
   */
  Connection(
      ConnectionLimits limits,
      InetAddress address,
      boolean isProtected,
      PlainRequests plainRequests,
      SlowRequests slow) {
    this.limits = limits;
    this.address = address;
    this.requester = new Requester.OfAddress(address);
    this.isProtected = isProtected;
    this.plainRequests = plainRequests;
    this.slow = slow;
  }

  /** Counts the connection, which now accepts orders. */
  void open(AsyncCallback<Order> callback) {
    orders = Optional.of(callback);
    limits.add(this);
  }

  /** Marks an idle connection whose socket outlasts its stream. */
  void leave() {
    isLeaving = true;
  }

  boolean isLeaving() {
    return isLeaving;
  }

  /** Makes the next request the last one. Any thread can call it. */
  void retire() {
    isRetired = true;
  }

  boolean isRetired() {
    return isRetired;
  }

  /** Frees what the closed connection holds. */
  void closed() {
    clientDisconnected();
    endRequest();
    record(forRoom);
    limits.remove(this);
  }

  @Override
  public CompletionStage<?> whenDisconnected() {
    order(Order.WATCH);
    synchronized (this) {
      return disconnected;
    }
  }

  @Override
  public <T> CompletionStage<T> untimed(CompletionStage<T> wait) {
    isWaiting = true;
    return wait.whenComplete((result, failure) -> {
      sinceNanos = System.nanoTime();
      requestStartNanos = sinceNanos;
      isWaiting = false;
    });
  }

  /** Whether the request waits for a change, and no response is being sent. */
  boolean isWaiting() {
    return isWaiting && !isSending;
  }

  @Override
  public Requester requester() {
    return requester;
  }

  @Override
  public Peer peer() {
    return new Peer(address, isHttps || isProtected, certificate.get());
  }

  @Override
  public boolean isHttps() {
    return isHttps;
  }

  InetAddress address() {
    return address;
  }

  /**
   * Reports the end of a TLS handshake.
   *
   * @param identity returns the identity in the certificate of the client, if it is valid now
   */
  void encrypted(Supplier<Optional<String>> identity) {
    certificate = identity;
    isHttps = true;
    enter(Phase.IDLE);
  }

  /** Reports that the client has closed its side. */
  void clientDisconnected() {
    CompletableFuture<Void> pending;
    synchronized (this) {
      pending = disconnected;
    }
    pending.complete(null);
  }

  /** Removes the callbacks of the last request, with the objects that they refer to. */
  private synchronized void removeWatchers() {
    if (disconnected.getNumberOfDependents() > 0 && !disconnected.isDone())
      disconnected = new CompletableFuture<>();
  }

  @Override
  public void order(Order order) {
    orders.orElseThrow().invoke(order);
  }

  Phase phase() {
    return phase;
  }

  /** Whether some sent bytes are not written to the socket yet. */
  boolean isSending() {
    return isSending;
  }

  /** The start of the phase or the last send, whichever is later, as {@link System#nanoTime}. */
  long sinceNanos() {
    return sinceNanos;
  }

  /** Whether a counted request is in flight. A health check is counted only below the limit. */
  boolean hasRequest() {
    return hasRequest;
  }

  /** Starts a phase, unless the connection is already in it. */
  void enter(Phase next) {
    if (phase == next) return;
    if (phase == Phase.RESPONDING) endRequest();
    // A closing connection may still send its last response.
    if (next == Phase.IDLE) record(forRoom);
    sinceNanos = System.nanoTime();
    if (phase == Phase.IDLE) requestStartNanos = sinceNanos;
    phase = next;
  }

  /** Starts a request. Returns whether the number of requests is below the limit. */
  boolean beginRequest() {
    enter(Phase.RESPONDING);
    if (!hasRequest) hasRequest = limits.beginRequest(this, requester);
    return hasRequest;
  }

  /** Counts the accepted request if it is not encrypted. */
  void countPlainRequest() {
    if (!isHttps && !isProtected) plainRequests.add(address, System.nanoTime());
  }

  @Override
  public void rejected() {
    uncountRequest();
  }

  private synchronized void uncountRequest() {
    if (hasRequest) limits.endRequest(this, requester);
    hasRequest = false;
  }

  private void endRequest() {
    uncountRequest();
    record(forBytes);
    removeWatchers();
    if (heldBytes > 0) limits.release(requester, heldBytes);
    heldBytes = 0;
  }

  private void record(SocketWait wait) {
    if (wait.hasWaited()) wait.endRequest(slow, requestStartNanos, System.nanoTime());
  }

  /**
   * Reserves memory until the end of the request. Returns whether the limit allows it. Up to 16 KiB
   * need no reservation, because the number of connections bounds them.
   */
  boolean hold(long bytes) {
    if (bytes <= FREE_BYTES || bytes <= heldBytes) return true;
    if (!limits.hold(requester, bytes - heldBytes)) return false;
    heldBytes = bytes;
    return true;
  }

  /** Reports that bytes of a response are sent. */
  void sending() {
    sinceNanos = System.nanoTime();
    isSending = true;
  }

  /** Reports that all bytes so far were written to the socket. */
  void sent() {
    isSending = false;
  }
}
