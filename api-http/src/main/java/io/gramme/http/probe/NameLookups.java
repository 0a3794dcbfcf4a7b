package io.gramme.http.probe;

import com.google.common.net.InetAddresses;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Looks up the names of peers before Java's HTTP client does, which then finds them in the cache of
 * the JVM. That client blocks one of its few threads for each look-up, so a slow name would delay
 * the probes of all peers. A name has at most one look-up in progress. Thread-safe.
 */
final class NameLookups implements AutoCloseable {
  private static final int MAX_THREADS = 512;

  /** Blocks until it has the address of a name. */
  interface Resolver {
    void resolve(String host) throws UnknownHostException;
  }

  private final Resolver resolver;
  private final Map<String, CompletableFuture<Boolean>> running = new ConcurrentHashMap<>();
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          MAX_THREADS,
          10,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          new ThreadFactoryBuilder().setNameFormat("gramme-name-lookup").setDaemon(true).build());

  NameLookups(Resolver resolver) {
    this.resolver = resolver;
  }

  /** Whether the host of a URI has an address. It is false after the limit, and never fails. */
  CompletionStage<Boolean> exists(String host, Duration limit) {
    if (InetAddresses.isUriInetAddress(host)) return CompletableFuture.completedStage(true);
    try {
      return running
          .computeIfAbsent(host, name -> CompletableFuture.supplyAsync(() -> lookUp(name), threads))
          .copy()
          .completeOnTimeout(false, limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedStage(false);
    }
  }

  /** The removal waits until {@link #exists} has added the entry. */
  private boolean lookUp(String host) {
    try {
      resolver.resolve(host);
      return true;
    } catch (UnknownHostException e) {
      return false;
    } finally {
      running.compute(host, (name, ended) -> null);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
