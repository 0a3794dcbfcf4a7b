package io.gramme.core.patch;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.NodeTime;
import io.gramme.core.model.Expiry;

/**
 * The time of a change.
 *
 * @param nowMillis milliseconds since 1970
 * @param order the clock of the node, which tells the changes of one millisecond apart
 * @param onUniqueTime runs when a change takes {@link #uniqueMicros}
 */
public record ChangeTime(long nowMillis, HybridClock order, Runnable onUniqueTime) {

  public ChangeTime(long nowMillis, HybridClock order) {
    this(nowMillis, order, () -> {});
  }

  /** A time with an order of its own. */
  public ChangeTime(long nowMillis, NodeTime clock) {
    this(nowMillis, new HybridClock(clock, 0));
  }

  /** The time of a clock that has not jumped. */
  public static ChangeTime at(long nowMillis) {
    return new ChangeTime(nowMillis, () -> nowMillis);
  }

  /** The same, at another millisecond. */
  public ChangeTime withMillis(long millis) {
    return new ChangeTime(millis, order, onUniqueTime);
  }

  /**
   * Microseconds since 1970 that no other change of the key receives. The round then stores a later
   * time, also if the value stays, because the next round can run at another node.
   */
  public long uniqueMicros() {
    onUniqueTime.run();
    return order.uniqueMicros();
  }

  /** It gives the ends of new lifetimes, which differ only after a jump of the clock. */
  public NodeTime clock() {
    return order.time();
  }

  /** The expiry of a value whose lifetime begins now. */
  public Expiry.At after(long lifetimeMillis) {
    return new Expiry.At(clock().expiryStart(lifetimeMillis) + lifetimeMillis);
  }
}
