package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;

/**
 * The times by which {@link StateExpiry} relates a version of a convergent data type to concurrent
 * states. Both are milliseconds since 1970, and not after the time of the version.
 *
 * @param beginMillis the time since which the updates of its state have kept the key alive
 * @param cutoffMillis the latest end of the states that a merge with this version drops
 */
public record StateTimes(long beginMillis, long cutoffMillis) {

  /** Stands for the time of the version, twice. Formats before 6 have no other times. */
  public static final StateTimes NONE = new StateTimes(-1, -1);

  public boolean isNone() {
    return beginMillis == -1 && cutoffMillis == -1;
  }

  boolean fits(HybridTime time) {
    return isNone()
        || Math.min(beginMillis, cutoffMillis) >= 0
            && Math.max(beginMillis, cutoffMillis) <= time.millis();
  }

  void writeTo(ByteWriter out) {
    out.writeVarLong(beginMillis).writeVarLong(cutoffMillis);
  }

  static StateTimes readFrom(ByteReader in) {
    return new StateTimes(in.readVarLong(), in.readVarLong());
  }
}
