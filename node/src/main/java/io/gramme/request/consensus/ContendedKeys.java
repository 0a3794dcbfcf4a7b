package io.gramme.request.consensus;

import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The keys that several nodes write at the same time. Their requests meet in the queue of one
 * primary, where they share ballots. A wrong or missing entry costs only a hop or a duel, so the
 * entries are by the hash of the key. Times are those of the monotonic clock. Thread-safe.
 */
final class ContendedKeys {
  /** The time for which a key stays contended after the last sign of a rival. */
  static final long CONTENDED_NANOS = Duration.ofSeconds(3).toNanos();

  static final int MAX_KEYS = 4_096;

  /** A node whose round keeps losing, and the time at which it has said so. */
  record Rival(NodeId node, long sinceNanos) {}

  private static final class Entry {
    private NodeId lastOrigin;
    private long untilNanos;
    private Optional<Rival> rival = Optional.empty();

    Entry(NodeId origin, long nowNanos) {
      lastOrigin = origin;
      untilNanos = nowNanos;
    }
  }

  private final NodeId self;

  /** The least recently used entry is the first. */
  private final Map<Integer, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

  ContendedKeys(NodeId self) {
    this.self = self;
  }

  /** Records a request of an origin, and returns whether its key is contended. */
  synchronized boolean onRequest(Key key, NodeId origin, long nowNanos) {
    if (origin.equals(self) && !entries.containsKey(key.hashCode())) return false;
    Entry entry = entry(key, origin, nowNanos);
    if (!entry.lastOrigin.equals(origin)) entry.untilNanos = nowNanos + CONTENDED_NANOS;
    entry.lastOrigin = origin;
    return nowNanos - entry.untilNanos < 0;
  }

  /** A round has lost a duel, or the primary has reported other origins. */
  synchronized void onContention(Key key, long nowNanos) {
    entry(key, self, nowNanos).untilNanos = nowNanos + CONTENDED_NANOS;
  }

  synchronized void onRival(Key key, Rival rival) {
    onContention(key, rival.sinceNanos());
    entries.get(key.hashCode()).rival = Optional.of(rival);
  }

  /** The last rival of a key, however old. */
  synchronized Optional<Rival> rivalOf(Key key) {
    Entry entry = entries.get(key.hashCode());
    return entry == null ? Optional.empty() : entry.rival;
  }

  private Entry entry(Key key, NodeId origin, long nowNanos) {
    Entry entry = entries.computeIfAbsent(key.hashCode(), any -> new Entry(origin, nowNanos));
    if (entries.size() > MAX_KEYS) entries.remove(entries.keySet().iterator().next());
    return entry;
  }
}
