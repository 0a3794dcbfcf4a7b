package io.gramme.documents;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code GET /admin/slow}: the slow requests of one node. It contains no keys.
 *
 * @param thresholdMillis the duration from which a request is slow
 * @param total the number of slow requests since the node started
 * @param requests the latest ones, the latest first
 */
public record SlowList(long thresholdMillis, long total, List<Request> requests) {

  /**
   * A slow request.
   *
   * @param atMillis its end, in milliseconds since 1970
   * @param type its bucket type
   * @param waitedMillis the time that it waited, by cause
   * @param longestWait the cause with the longest time
   */
  public record Request(
      long atMillis,
      String operation,
      String type,
      boolean isRefused,
      double tookMillis,
      Map<String, Double> waitedMillis,
      Optional<String> longestWait,
      Optional<String> slowestPeer) {}
}
