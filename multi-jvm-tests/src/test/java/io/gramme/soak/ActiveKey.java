package io.gramme.soak;

import io.gramme.soak.history.Key;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;

/** A key that sessions write, with the latest reading of any of them. Thread-safe. */
final class ActiveKey {

  /** The increments of so many writes fit into 64 bits. */
  private static final int MAX_WRITES = 18;

  private final Key key;
  private final AtomicInteger writes = new AtomicInteger();
  private volatile Reading latest = Reading.NONE;

  ActiveKey(Key key) {
    this.key = key;
  }

  Key key() {
    return key;
  }

  /** Takes the number of the next write, from 0; empty if the key has had all its writes. */
  OptionalInt nextWrite() {
    int number = writes.getAndIncrement();
    return number < MAX_WRITES ? OptionalInt.of(number) : OptionalInt.empty();
  }

  boolean isFinished() {
    return writes.get() >= MAX_WRITES;
  }

  Reading latest() {
    return latest;
  }

  void setLatest(Reading reading) {
    latest = reading;
  }
}
