package io.gramme.client;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * The settings of a client. Immutable: each {@code with} method returns a changed copy.
 *
 * @param seeds nodes from which the client reads the ring, and which it uses as a last resort; at
 *     least one
 * @param coordination whether the client or the servers find the replicas of a key
 * @param refreshEvery the interval at which the client reads the ring. It also reads it when a
 *     response indicates a change
 * @param timeouts of connections, attempts and operations
 * @param backoff the number of attempts and the pauses between them
 * @param hedging when a slow read is also sent to a second node
 * @param limits of operations and sizes
 * @param tls the trusted CAs and the client certificate, for nodes with https
 * @param credentials the user of the client
 */
public record ClientSettings(
    List<Endpoint> seeds,
    Coordination coordination,
    Duration refreshEvery,
    Timeouts timeouts,
    Backoff backoff,
    Hedging hedging,
    Limits limits,
    Tls tls,
    Credentials credentials) {

  private static final Timeouts TIMEOUT =
      new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(15));
  private static final Backoff BACKOFF =
      new Backoff(Duration.ofMillis(50), Duration.ofSeconds(2), 6);
  private static final Limits LIMITS = new Limits(256, 1 << 20, 16 << 20);

  /**
   * Rejects an empty list of seeds, a mixture of http and https, credentials that would be sent
   * unencrypted, and a refresh interval below 1 ms.
   */
  public ClientSettings {
    seeds = List.copyOf(seeds);
    if (seeds.isEmpty()) throw new IllegalArgumentException("a client needs at least one seed");
    if (refreshEvery.toMillis() < 1)
      throw new IllegalArgumentException("the refresh interval must be at least 1 ms");
    if (seeds.stream().map(Endpoint::isHttps).distinct().count() > 1)
      throw new IllegalArgumentException("use https:// for all seeds or for none: " + seeds);
    if (!credentials.mayReach(seeds.get(0)))
      throw new IllegalArgumentException(
          "the secret of %s would be readable on the network; use https://%s"
              .formatted(credentials, seeds.get(0)));
  }

  /**
   * The defaults: client-driven coordination, a ring refresh every 10 s, 5 s per attempt and 15 s
   * per operation, 6 attempts, adaptive hedging, 256 operations in flight, values up to 1 MiB, and
   * responses up to 16 MiB.
   *
   * @param addresses the seeds, each {@code host:port} or {@code https://host:port}. With https,
   *     the client never sends anything unencrypted. Without, it uses https for each node that
   *     requires it
   */
  public static ClientSettings of(String... addresses) {
    return new ClientSettings(
        Arrays.stream(addresses).map(Endpoint::new).toList(),
        Coordination.CLIENT_DRIVEN,
        Duration.ofSeconds(10),
        TIMEOUT,
        BACKOFF,
        Hedging.ADAPTIVE,
        LIMITS,
        Tls.DEFAULT,
        Credentials.NONE);
  }

  /** These settings with another coordination. */
  public ClientSettings with(Coordination other) {
    return new ClientSettings(
        seeds, other, refreshEvery, timeouts, backoff, hedging, limits, tls, credentials);
  }

  /** These settings with other timeouts. */
  public ClientSettings with(Timeouts other) {
    return new ClientSettings(
        seeds, coordination, refreshEvery, other, backoff, hedging, limits, tls, credentials);
  }

  /** These settings with another backoff. */
  public ClientSettings with(Backoff other) {
    return new ClientSettings(
        seeds, coordination, refreshEvery, timeouts, other, hedging, limits, tls, credentials);
  }

  /** These settings with other hedging. */
  public ClientSettings with(Hedging other) {
    return new ClientSettings(
        seeds, coordination, refreshEvery, timeouts, backoff, other, limits, tls, credentials);
  }

  /** These settings with other limits. */
  public ClientSettings with(Limits other) {
    return new ClientSettings(
        seeds, coordination, refreshEvery, timeouts, backoff, hedging, other, tls, credentials);
  }

  /** These settings with other trusted CAs or another client certificate. */
  public ClientSettings with(Tls other) {
    return new ClientSettings(
        seeds, coordination, refreshEvery, timeouts, backoff, hedging, limits, other, credentials);
  }

  /** These settings with another user. */
  public ClientSettings with(Credentials other) {
    return new ClientSettings(
        seeds, coordination, refreshEvery, timeouts, backoff, hedging, limits, tls, other);
  }

  /** These settings with another refresh interval. */
  public ClientSettings refreshingEvery(Duration other) {
    return new ClientSettings(
        seeds, coordination, other, timeouts, backoff, hedging, limits, tls, credentials);
  }
}
