package io.gramme.soak;

import io.gramme.soak.history.Key;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A consistent key for which sessions race, with the latest reading of any of them. Thread-safe.
 */
final class ConsistentKey {

  /**
   * A key lives through several faults. It does not live longer, because each write with an unknown
   * outcome stays a possible explanation for the rest of the key's history.
   */
  private static final int WRITES = 60;

  private final Key key;
  private final AtomicInteger writes = new AtomicInteger();
  private volatile ConsistentReading latest = ConsistentReading.NONE;

  ConsistentKey(String name) {
    key = new Key(Key.Kind.CONSISTENT, Buckets.REPLICAS, Key.Quorum.STRICT, name);
  }

  Key key() {
    return key;
  }

  /** Counts a write, and returns a value that no other write has. */
  String nextValue() {
    return "v" + writes.getAndIncrement() + "-" + key.name();
  }

  /** Whether no further race should begin. */
  boolean isFinished() {
    return writes.get() >= WRITES;
  }

  ConsistentReading latest() {
    return latest;
  }

  void setLatest(ConsistentReading reading) {
    latest = reading;
  }
}
