package io.gramme.cluster.tls;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs refused connections, each reason at most once in ten minutes. Thread-safe. */
public final class RefusalLog {

  private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
  private static final long PAUSE_NANOS = Duration.ofMinutes(10).toNanos();
  private static final int MAX_REASONS = 100;

  private final Map<String, Long> logged = new LinkedHashMap<>();

  /** Logs a reason, unless it was logged lately. */
  public synchronized void log(String reason) {
    long now = System.nanoTime();
    logged.values().removeIf(at -> now - at > PAUSE_NANOS);
    if (logged.size() < MAX_REASONS && logged.putIfAbsent(reason, now) == null)
      LOG.warn("Connection refused: {}", reason);
  }
}
