package io.gramme.core.causality;

/**
 * The time of a hybrid logical clock (Kulkarni et al. 2014): milliseconds since 1970 in the upper
 * 48 bits, and a counter within the millisecond in the lower 16.
 *
 * <p>It selects the winner with last-write-wins, and the oldest entry of a version vector. It never
 * decides whether one version supersedes another.
 */
public record HybridTime(long packed) implements Comparable<HybridTime> {

  public static final HybridTime ZERO = new HybridTime(0);

  /** The largest time, in the year 6429. No write can be later than a version that has it. */
  public static final HybridTime LAST = new HybridTime(Long.MAX_VALUE);

  private static final int COUNTER_BITS = 16;
  private static final int MICROS_PER_MILLI = 1_000;
  private static final int COUNTS_PER_MICRO = (1 << COUNTER_BITS) / MICROS_PER_MILLI;

  public HybridTime {
    if (packed < 0) throw new IllegalArgumentException("time before 1970: " + packed);
  }

  /** The first time within a millisecond since 1970. */
  public static HybridTime ofMillis(long millis) {
    return new HybridTime(millis << COUNTER_BITS);
  }

  /** The time of a client's clock, in microseconds since 1970. It ends at the largest time. */
  public static HybridTime ofMicros(long micros) {
    long millis = micros / MICROS_PER_MILLI;
    if (millis > Long.MAX_VALUE >>> COUNTER_BITS) return LAST;
    return new HybridTime(millis << COUNTER_BITS | micros % MICROS_PER_MILLI * COUNTS_PER_MICRO);
  }

  /** The first microsecond since 1970 whose {@linkplain #ofMicros time} is not earlier. */
  public long micros() {
    long counter = packed & ((1 << COUNTER_BITS) - 1);
    long micros = (counter + COUNTS_PER_MICRO - 1) / COUNTS_PER_MICRO;
    return millis() * MICROS_PER_MILLI + Math.min(micros, MICROS_PER_MILLI);
  }

  /**
   * The next later time. The largest time returns itself: only damaged or forged data contains it,
   * and a write must not fail because of that.
   */
  public HybridTime next() {
    return packed == Long.MAX_VALUE ? this : new HybridTime(packed + 1);
  }

  /** This time if it is later than {@code other}, else the next after {@code other}. */
  public HybridTime atLeastAfter(HybridTime other) {
    return latest(this, other.next());
  }

  /** Milliseconds since 1970. */
  public long millis() {
    return packed >>> COUNTER_BITS;
  }

  public static HybridTime latest(HybridTime a, HybridTime b) {
    return a.packed >= b.packed ? a : b;
  }

  @Override
  public int compareTo(HybridTime other) {
    return Long.compare(packed, other.packed);
  }
}
