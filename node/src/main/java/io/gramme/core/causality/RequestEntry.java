package io.gramme.core.causality;

import io.gramme.core.causality.VersionVector.Entry;

/**
 * The fact that one copy of a request created a dot.
 *
 * <p>It is stored as an entry of a version vector that covers no dot. Versions that do not know
 * request entries therefore read, join and return them as any other entry. The entry's time lies
 * before all real ones, so such a version prunes them first.
 *
 * <pre>
 *   writer id   writer id of the dot, xor a hash of the request
 *   counter     0, 1, low 32 bits of the nonce, 30 bits for the counter of the dot
 *   time        9 zeros, 42 bits of milliseconds, high 11 bits of the nonce, isRemove, isRepeat
 * </pre>
 *
 * @param isRepeat whether the request had an earlier copy
 * @param isRemove whether the request removes something from a convergent data type
 */
record RequestEntry(Request request, Dot dot, boolean isRepeat, boolean isRemove) {

  private static final int COUNTER_BITS = 30;
  private static final int LOW_NONCE_BITS = 32;
  private static final int HIGH_NONCE_BITS = WriteIdentity.NONCE_BITS - LOW_NONCE_BITS;
  private static final int MILLIS_BITS = 42;
  private static final int FLAG_BITS = 2;
  private static final long TAG = 1L << (COUNTER_BITS + LOW_NONCE_BITS);
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  /** The highest counter of a dot that a request entry can name. */
  static final long MAX_COUNTER = (1L << COUNTER_BITS) - 1;

  /**
   * What all copies of a request have in common.
   *
   * @param millis time of the request, in milliseconds since 1970
   */
  record Request(long millis, long nonce) {

    static Request of(WriteIdentity identity) {
      return new Request(lowBits(identity.time().millis(), MILLIS_BITS), identity.nonce());
    }

    /** Never 0, so that a request entry differs from the entry of its dot. */
    private long hash() {
      return (nonce * GOLDEN_RATIO + millis) * GOLDEN_RATIO | 1;
    }
  }

  /** Whether an entry is a request entry. No writer id creates that many dots. */
  static boolean isRequestEntry(Entry entry) {
    return entry.counter() >= TAG;
  }

  /**
   * Reads what {@link #toEntry} returned. Every entry that {@link #isRequestEntry} has a result.
   */
  static RequestEntry of(Entry entry) {
    long time = entry.time().packed();
    long nonce =
        lowBits(time >>> FLAG_BITS, HIGH_NONCE_BITS) << LOW_NONCE_BITS
            | lowBits(entry.counter() >>> COUNTER_BITS, LOW_NONCE_BITS);
    var request = new Request(lowBits(time >>> (FLAG_BITS + HIGH_NONCE_BITS), MILLIS_BITS), nonce);
    long counter = Math.max(1, lowBits(entry.counter(), COUNTER_BITS));
    Dot dot = new Dot(entry.writerId() ^ request.hash(), counter);
    return new RequestEntry(request, dot, (time & 1) != 0, (time & 2) != 0);
  }

  Entry toEntry() {
    long counter = TAG | lowBits(request.nonce(), LOW_NONCE_BITS) << COUNTER_BITS | dot.counter();
    long time = request.millis() << HIGH_NONCE_BITS | request.nonce() >>> LOW_NONCE_BITS;
    long flags = (isRemove ? 2 : 0) | (isRepeat ? 1 : 0);
    return new Entry(
        dot.writerId() ^ request.hash(), counter, new HybridTime(time << FLAG_BITS | flags));
  }

  long millis() {
    return request.millis();
  }

  private static long lowBits(long number, int bits) {
    return number & ((1L << bits) - 1);
  }
}
