package io.gramme.http.connection;

import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** An address at which a {@link Listener} accepts connections. Thread-safe. */
public final class Binding {

  private final InetSocketAddress address;
  private final Acceptor acceptor;
  private final Connections connections;
  private volatile boolean isPaused;

  Binding(InetSocketAddress address, Acceptor acceptor, Connections connections) {
    this.address = address;
    this.acceptor = acceptor;
    this.connections = connections;
  }

  /** The address with its actual port, which differs from the setting if that is 0. */
  public InetSocketAddress localAddress() {
    return address;
  }

  Acceptor acceptor() {
    return acceptor;
  }

  /**
   * Takes the connections out of the actor system, and keeps the address open for {@link
   * Listener#resume}. Idle connections stay open; the others end after their response.
   *
   * @return completes when no connection has a stream
   */
  public CompletionStage<Done> pause() {
    isPaused = true;
    return acceptor
        .pause()
        .thenCompose(paused -> connections.leave(acceptor::take))
        .thenApply(left -> Done.getInstance());
  }

  /** Ends the thread of the acceptor, unless another actor system continues with it. */
  void onSystemEnded() {
    if (!isPaused) acceptor.end();
  }

  /** Responds with 503 to the requests in flight. */
  public void giveUp() {
    connections.giveUp();
  }

  /** Stops to accept connections. Open connections stay open. */
  public CompletionStage<Done> unbind() {
    return acceptor.unbind();
  }

  /**
   * Closes each connection after its request in flight. The stage completes when all are closed.
   */
  public CompletionStage<Done> end() {
    return acceptor
        .end()
        .thenCompose(started -> connections.end())
        .thenApply(ended -> Done.getInstance());
  }
}
