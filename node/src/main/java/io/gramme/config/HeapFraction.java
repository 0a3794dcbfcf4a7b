package io.gramme.config;

import com.typesafe.config.Config;
import java.util.List;

/**
 * A fraction of the maximum heap size, as the default of a limit in bytes.
 *
 * <p>These limits permit about two thirds of the heap for values and lists in flight:
 *
 * <ul>
 *   <li>1/8 for requests and responses of clients ({@code gramme.http.bytes-in-flight-limit}), and
 *       1/16 for large headers
 *   <li>1/8 for coordinators ({@code gramme.requests.bytes-in-flight-limit})
 *   <li>1/8 for messages to other nodes ({@code gramme.requests.bytes-to-peers-limit})
 *   <li>1/16 for writes that wait for the disk ({@code gramme.storage.queue-bytes})
 *   <li>1/8 for the pages of queries, and 1/16 for those of change feeds
 * </ul>
 *
 * <p>Connections that wait for their client can take another 1/16. While clients fill the limits of
 * the first item, others can take half as much again.
 *
 * @param part the divisor: 8 for an eighth of the heap
 */
public record HeapFraction(int part) {

  /** The value of a setting that selects the fraction of the heap. */
  public static final String AUTO = "auto";

  /** The minimum for {@link #AUTO}: two objects of the default maximum size. */
  public static final long MIN_BYTES = 8 << 20;

  /** The names of the limits that are {@link #AUTO} unless they are set. */
  private static final List<String> LIMITS =
      List.of(
          "http.bytes-in-flight-limit",
          "requests.bytes-in-flight-limit",
          "requests.bytes-to-peers-limit",
          "storage.queue-bytes");

  public HeapFraction {
    if (part < 1) throw new IllegalArgumentException("part " + part);
  }

  /** Names the limits above the largest heap of this process: the node does not reach them. */
  public static List<String> warnings(Config config) {
    ConfigReader reader = new ConfigReader(config, "gramme");
    long heap = Runtime.getRuntime().maxMemory();
    return LIMITS.stream()
        .filter(path -> !reader.isAuto(path) && reader.positiveBytes(path) > heap)
        .map(path ->
            reader.stated(path)
                + " is above the largest heap, "
                + heap
                + " bytes: the node can run out of memory. Lower it, or raise -Xmx")
        .toList();
  }

  /** The fraction of the maximum heap of this process. */
  public long ofThisProcess() {
    return of(Runtime.getRuntime().maxMemory());
  }

  /** The fraction of a heap, at least {@link #MIN_BYTES}. */
  public long of(long heapBytes) {
    return Math.max(MIN_BYTES, heapBytes / part);
  }
}
