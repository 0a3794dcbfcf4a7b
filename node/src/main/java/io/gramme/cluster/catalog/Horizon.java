package io.gramme.cluster.catalog;

import io.gramme.core.causality.HybridTime;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/**
 * Replaces the old removals of a catalog by a list of what remains. Anything else up to its time
 * counts as removed, also if it arrives later from an old disk or a backup. It is an entry of its
 * catalog, and belongs to format 6.
 *
 * <p>Its author must have all changes of the ring up to its time; see {@link Agreements}.
 *
 * @param kept the hashes of what remains
 */
public record Horizon(HybridTime time, Set<Long> kept) {

  public static final Horizon NONE = new Horizon(HybridTime.ZERO, Set.of());

  /** Fewer removals are not worth a list of all that remains. */
  public static final long MIN_BYTES = 1 << 20;

  public Horizon {
    kept = Set.copyOf(kept);
  }

  /** Reads the result of {@link #keptBytes}. */
  public static Horizon of(HybridTime time, byte[] keptBytes) {
    Set<Long> kept = new HashSet<>();
    ByteBuffer in = ByteBuffer.wrap(keptBytes);
    while (in.remaining() >= Long.BYTES) kept.add(in.getLong());
    return new Horizon(time, kept);
  }

  public byte[] keptBytes() {
    ByteBuffer out = ByteBuffer.allocate(Long.BYTES * kept.size());
    kept.stream().sorted().forEach(out::putLong);
    return out.array();
  }

  /** Whether something that was stored at this time is removed. */
  public boolean removes(long hash, HybridTime stored) {
    return stored.compareTo(time) < 0 && !kept.contains(hash);
  }
}
