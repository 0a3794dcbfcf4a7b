package io.gramme.service.feed;

import io.gramme.core.model.Bucket;
import io.gramme.replica.changes.ChangeProtocol.ReadChanges;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides when a node asks all members for the ends of their logs. It thereby has {@link SeenLogs}
 * also of the feeds whose consumers use other nodes. Not thread-safe.
 */
public final class Surveys {

  private static final long PER_BUCKET_MILLIS = 60_000;
  private static final long PER_NODE_MILLIS = 1_000;

  /** The surveys of the last minute. */
  private final Map<Bucket, Long> recent = new HashMap<>();

  private long lastMillis;

  /** Whether this read of the node's own log begins a survey. That of a survey never does. */
  public boolean beginsAt(ReadChanges read, long nowMillis) {
    if (read.max() == 0 || Math.abs(nowMillis - lastMillis) < PER_NODE_MILLIS) return false;
    recent.values().removeIf(millis -> Math.abs(nowMillis - millis) >= PER_BUCKET_MILLIS);
    if (recent.putIfAbsent(read.bucket(), nowMillis) != null) return false;
    lastMillis = nowMillis;
    return true;
  }
}
