package io.gramme.api.connection;

import io.gramme.api.SharedByPorts;
import io.gramme.api.access.AccessCheck;
import io.gramme.api.limits.ByteBudget;
import io.gramme.api.limits.ConnectionBudget;
import io.gramme.api.socket.TlsChannel;
import java.time.Duration;

/**
 * What a connection occupies while it performs no request: one of the connections of the port, and
 * some memory. It closes a connection that must give way to others. The stream updates it, and
 * other threads check it.
 */
final class Place {

  /** A response without a reservation, and the bytes that the socket has read ahead. */
  private static final int BLOCKED_BYTES = ByteBudget.LARGE_BYTES + Connection.READ_AHEAD_BYTES;

  private final Client<?> client;
  private final AccessCheck access;
  private final Runnable close;
  private final ConnectionBudget.Share memory;
  private final long openedNanos = System.nanoTime();

  /** The last check at which the connection had a login, or needed none. */
  private volatile long admittedNanos = openedNanos;

  private volatile boolean hasLogin;
  private volatile boolean isInHandshake;
  private volatile boolean isVacated;

  /**
   * @param close orders the connection to close, from any thread
   */
  Place(Client<?> client, SharedByPorts shared, Runnable close) {
    this.client = client;
    this.access = shared.access();
    this.close = close;
    this.memory = shared.memory().connections().share(this::vacate);
    this.hasLogin = client.hasLogin();
  }

  /**
   * Reads the state of the client, after the steps that were possible.
   *
   * @param isServed whether the node performs a request, or has reserved the memory for one
   */
  void update(boolean isServed) {
    hasLogin = client.hasLogin();
    isInHandshake = client.isInHandshake();
    memory.resize(isVacated || isServed && !lacksLogin() ? 0 : heldBytes());
  }

  private long heldBytes() {
    long bytes = client.state.heldBytes() + client.transport.pendingBytes();
    if (client.state.hasBytes()) bytes += BLOCKED_BYTES;
    return client.transport.isOpen() && lacksLogin() ? bytes + TlsChannel.ENGINE_BYTES : bytes;
  }

  /** Frees the memory when the stream has ended. */
  void release() {
    memory.resize(0);
  }

  private boolean lacksLogin() {
    return !hasLogin && access.isEnforced();
  }

  /** Whether a new connection may take this place. */
  boolean canGiveWay() {
    return !isVacated && (isInHandshake || lacksLogin());
  }

  /** The start of the stream, as {@link System#nanoTime}. */
  long openedNanos() {
    return openedNanos;
  }

  /** Closes a connection that has lacked a required login for longer than the timeout. */
  void checkLogin(Duration timeout, long nowNanos) {
    if (!lacksLogin()) admittedNanos = nowNanos;
    else if (nowNanos - admittedNanos > timeout.toNanos()) vacate();
  }

  /** Closes the connection. */
  void vacate() {
    isVacated = true;
    close.run();
  }
}
