package io.gramme.core.causality;

import io.gramme.core.model.Tombstone;
import java.time.Duration;

/**
 * The delete of versions that were read, under last-write-wins. Its tombstone has an early time, so
 * that it loses against the writes that the read has missed. The time of an old version would be
 * too early: the grace period of a tombstone counts from its time.
 *
 * @param read at least one version
 * @param nowMillis the time of the read, in milliseconds since 1970
 */
public record YieldingDelete(Siblings read, long nowMillis) {

  /** More than a write usually travels, and than clocks may differ by default. */
  private static final Duration OVERTAKING = Duration.ofSeconds(15);

  /** The time of the tombstone. */
  public HybridTime time() {
    return HybridTime.ofMillis(nowMillis - OVERTAKING.toMillis()).atLeastAfter(read.latestTime());
  }

  /**
   * The tombstone, for a merge.
   *
   * @param writerId 64 random bits that no other write of the key uses
   */
  public Siblings tombstone(long writerId) {
    Dot dot = new Dot(Ballots.unreserved(writerId), 1);
    return Siblings.of(new Version(dot, time(), read.context(), new Tombstone()));
  }
}
