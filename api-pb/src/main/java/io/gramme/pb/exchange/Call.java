package io.gramme.pb.exchange;

import io.gramme.api.PortServices;
import io.gramme.api.access.Caller;
import io.gramme.api.access.Peer;
import io.gramme.api.access.Requester;
import io.gramme.api.limits.Limits;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** What a handler can use for one request. Thread-safe. */
public final class Call {

  private final PortServices services;
  private final Limits limits;
  private final Peer peer;
  private final ConnectionState state;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile Caller caller = Caller.Unknown.NAMELESS;

  /**
   * @param peer the sender
   * @param state the state of its connection before the request
   */
  public Call(PortServices services, Peer peer, ConnectionState state) {
    this.services = services;
    this.limits = services.limits().get();
    this.peer = peer;
    this.state = state;
  }

  /** The services of the node. */
  public PortServices services() {
    return services;
  }

  /** The limits at the start of the request. */
  public Limits limits() {
    return limits;
  }

  /** The sender. */
  public Peer peer() {
    return peer;
  }

  /** Records the sender that an access check has found. */
  public void identify(Caller checked) {
    caller = checked;
  }

  /** The client toward whose part of the limits the request counts from now on. */
  public Requester requester() {
    return new Requester.OfAddress(peer.address()).identifiedAs(caller);
  }

  /** The state of the connection before the request. */
  public ConnectionState state() {
    return state;
  }

  /**
   * The timeout of the request, at most {@code max-timeout}.
   *
   * @param millis the unsigned field of a message; 0 for {@code default-timeout}
   */
  public Duration timeout(int millis) {
    return millis == 0 ? limits.defaultTimeout() : limits.timeout(Integer.toUnsignedLong(millis));
  }

  /** Runs an action when the last frame is sent or the connection closes; at once after that. */
  public void onEnd(Runnable action) {
    ended.thenRun(action);
  }

  /** Reports that the client receives no more frames for this request. */
  public void end() {
    ended.complete(null);
  }

  /** Whether the client receives no more frames for this request. */
  public boolean isEnded() {
    return ended.isDone();
  }
}
