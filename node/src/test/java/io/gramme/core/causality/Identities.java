package io.gramme.core.causality;

import java.util.concurrent.atomic.AtomicLong;

/** Identities of distinct requests, each with one copy and a final time. */
public final class Identities {

  private static final AtomicLong LAST = new AtomicLong();

  private Identities() {}

  public static WriteIdentity at(HybridTime time) {
    return new WriteIdentity(time, LAST.incrementAndGet(), WriteIdentity.Attempt.CORRECTED);
  }

  /** A request in this millisecond since 1970, later than the earlier ones in it. */
  public static WriteIdentity atMillis(long millis) {
    return at(new HybridTime(HybridTime.ofMillis(millis).packed() + LAST.get()));
  }
}
