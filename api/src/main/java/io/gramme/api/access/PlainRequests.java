package io.gramme.api.access;

import io.gramme.platform.stats.LastHour;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the requests of the last hour that were not encrypted, to the minute. Operators read the
 * count before they require encryption. Health checks do not count, because they need none.
 * Thread-safe.
 */
public final class PlainRequests {

  /** The maximum number of addresses in a report. */
  public static final int MAX_ADDRESSES = 100;

  private final LastHour<Minute> hour;

  private record Minute(LongAdder requests, Set<InetAddress> clients) {

    Minute() {
      this(new LongAdder(), ConcurrentHashMap.newKeySet());
    }
  }

  /**
   * The plain requests of the last hour.
   *
   * @param count the number of requests
   * @param addresses the addresses of their clients, at most {@link #MAX_ADDRESSES}
   */
  public record Report(long count, List<String> addresses) {}

  /**
   * @param nowNanos the time as {@link System#nanoTime}, also in the other methods
   */
  public PlainRequests(long nowNanos) {
    hour = new LastHour<>(Minute::new, nowNanos);
  }

  /** Counts a request. */
  public void add(InetAddress client, long nowNanos) {
    Minute minute = hour.at(nowNanos);
    minute.requests().increment();
    Set<InetAddress> clients = minute.clients();
    if (!clients.contains(client) && clients.size() < MAX_ADDRESSES) clients.add(client);
  }

  /** The requests of the last hour. */
  public Report report(long nowNanos) {
    List<Minute> minutes = hour.all(nowNanos);
    return new Report(
        minutes.stream().mapToLong(minute -> minute.requests().sum()).sum(),
        minutes.stream()
            .flatMap(minute -> minute.clients().stream())
            .map(InetAddress::getHostAddress)
            .distinct()
            .sorted()
            .limit(MAX_ADDRESSES)
            .toList());
  }
}
