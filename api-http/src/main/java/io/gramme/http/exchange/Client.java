package io.gramme.http.exchange;

import io.gramme.api.access.Caller;
import io.gramme.api.access.Peer;
import io.gramme.api.access.Requester;
import io.gramme.api.access.Requirement;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The client that waits for a response. */
public interface Client {

  /** A client that never disconnects. */
  Client ALWAYS_CONNECTED = CompletableFuture::new;

  /**
   * Completes when the client closes its side of the connection, and never fails. Only slow
   * operations should call this, because the connection then reads ahead.
   */
  CompletionStage<?> whenDisconnected();

  /**
   * Excludes a wait that the client has asked for from the timeouts of the connection, and from the
   * duration of a slow request. The wait must have a limit of its own.
   *
   * @return completes as {@code wait} does
   */
  default <T> CompletionStage<T> untimed(CompletionStage<T> wait) {
    return wait;
  }

  /**
   * Reports, before the response, that the request is not performed. Its connection then counts as
   * idle, and gives way to new ones.
   */
  default void rejected() {}

  /** Whether a request with this permission would pass. It only informs the client. */
  default boolean has(Permission permission, GrantScope on) {
    return true;
  }

  /** The user whose grants decide the request. Empty unless permissions are enforced. */
  default Optional<Caller.Known> user() {
    return Optional.empty();
  }

  /** Checks a requirement that only the body of the request shows. Empty if the client meets it. */
  default CompletionStage<Optional<Response>> refusalOf(Requirement needs) {
    return CompletableFuture.completedStage(Optional.empty());
  }

  /**
   * Whether the connection uses https. Behind a proxy that terminates TLS it does not, although the
   * {@link #peer} can count as encrypted.
   */
  default boolean isHttps() {
    return false;
  }

  /**
   * Whether the client may read the statistics of the node. Every client may, unless permissions
   * are enforced.
   */
  default boolean isObserver() {
    return true;
  }

  /** The client toward whose part of the limits the request counts. */
  default Requester requester() {
    return new Requester.OfAddress(peer().address());
  }

  /**
   * The sender of the current request. Each call checks its certificate again, because certificates
   * expire and can be revoked.
   */
  default Peer peer() {
    return new Peer(InetAddress.getLoopbackAddress(), false, Optional.empty());
  }
}
