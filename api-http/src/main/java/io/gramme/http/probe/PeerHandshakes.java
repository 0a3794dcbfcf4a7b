package io.gramme.http.probe;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The TLS handshakes that take longer than a request may. The first ones of a node take seconds on
 * a busy machine. If each request began a new one and gave up, none would end. Requests therefore
 * wait for the one in progress, and use its connection. Thread-safe.
 */
final class PeerHandshakes {

  /**
   * The longest handshake. A connection to a host that was cut off must not be tried for longer.
   */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Map<String, CompletableFuture<Void>> inProgress = new ConcurrentHashMap<>();

  /**
   * Waits for the handshake with a peer.
   *
   * @return completes within the limit: whether none is in progress any more
   */
  CompletableFuture<Boolean> awaitEnd(String hostPort, Duration limit) {
    CompletableFuture<Void> handshake = inProgress.get(hostPort);
    return handshake == null
        ? CompletableFuture.completedFuture(true)
        : handshake
            .thenApply(done -> true)
            .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Opens a connection to a peer, unless this is in progress.
   *
   * @param request a request that ends within {@link #TIMEOUT}
   */
  void begin(String hostPort, Supplier<CompletableFuture<?>> request) {
    CompletableFuture<Void> handshake = new CompletableFuture<>();
    if (inProgress.putIfAbsent(hostPort, handshake) != null) return;
    request
        .get()
        .whenComplete((response, failure) -> {
          inProgress.remove(hostPort);
          handshake.complete(null);
        });
  }
}
