package io.gramme.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Resolves host names. The lookup of the platform has no timeout, so it runs on its own thread: one
 * per name, for all requests that need it. Thread-safe.
 */
final class HostNames {

  /** The lookup of the platform, or a test's. */
  @FunctionalInterface
  interface Lookup {
    InetAddress[] addresses(String host) throws UnknownHostException;
  }

  private final Lookup lookup;
  private final Executor threads;
  private final Map<String, CompletableFuture<InetAddress[]>> running = new ConcurrentHashMap<>();

  HostNames(Lookup lookup, Executor threads) {
    this.lookup = lookup;
    this.threads = threads;
  }

  /**
   * The addresses of a host, in the order to try them.
   *
   * @param host a name or an address
   * @param timeout of the lookup
   * @param deadline of the attempt that needs the addresses
   */
  InetAddress[] addresses(String host, Duration timeout, Deadline deadline) throws IOException {
    boolean isLiteral = host.indexOf(':') >= 0 || host.matches("[0-9.]+");
    if (isLiteral) return InetAddress.getAllByName(host);
    CompletableFuture<InetAddress[]> waiting = lookUp(host).copy();
    deadline.covers(() -> waiting.completeExceptionally(new SocketTimeoutException()));
    try {
      return waiting.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("no address found for " + host, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted during the lookup of " + host);
    }
  }

  private CompletableFuture<InetAddress[]> lookUp(String host) {
    CompletableFuture<InetAddress[]> result = new CompletableFuture<>();
    CompletableFuture<InetAddress[]> other = running.putIfAbsent(host, result);
    if (other != null) return other;
    threads.execute(() -> {
      try {
        result.complete(lookup.addresses(host));
      } catch (UnknownHostException | RuntimeException e) {
        result.completeExceptionally(e);
      } finally {
        running.remove(host);
      }
    });
    return result;
  }
}
