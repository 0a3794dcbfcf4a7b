package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import java.util.Optional;

/**
 * A stored write that wins over a new one by its time.
 *
 * @param time the time that the new write must exceed
 * @param past shows whether it has replaced the new write, and so wins rightly. Empty for a
 *     register, which keeps no text that it has replaced
 */
public record LaterWrite(HybridTime time, VersionVector past) {

  public static LaterWrite of(Version version) {
    return new LaterWrite(version.rank().time(), version.past().withoutRequests());
  }

  /** The version that wins under last-write-wins, unless it is among those that were sent. */
  public static Optional<LaterWrite> beyond(Siblings sent, Siblings stored) {
    if (stored.isEmpty()) return Optional.empty();
    Version winner = stored.newest().versions().get(0);
    boolean isSent = sent.versions().stream().anyMatch(it -> it.dot().equals(winner.dot()));
    return isSent ? Optional.empty() : Optional.of(of(winner));
  }

  public void writeTo(ByteWriter out) {
    past.writeTo(out.writeLong(time.packed()));
  }

  public static LaterWrite readFrom(ByteReader in) {
    return new LaterWrite(new HybridTime(in.readLong()), VersionVector.readFrom(in));
  }
}
