package io.gramme.cluster.catalog;

/**
 * Sums over entries of a catalog. A change subtracts its former entry and adds the new one, so it
 * reads no other.
 *
 * @param count the number of entries in use
 * @param bytes the memory that these take, about
 * @param removedBytes the memory of the entries that only record a removal
 * @param digest the xor of the hashes of all entries
 */
public record Totals(long count, long bytes, long removedBytes, long digest) {

  public static final Totals NONE = new Totals(0, 0, 0, 0);

  /** The memory for the removals that no {@link Horizon} has replaced yet. */
  public static final long MAX_REMOVED_BYTES = 16 << 20;

  /** Those of one entry. */
  public static Totals of(boolean isInUse, long bytes, long hash) {
    return isInUse ? new Totals(1, bytes, 0, hash) : new Totals(0, 0, bytes, hash);
  }

  public Totals plus(Totals other) {
    return new Totals(
        count + other.count,
        bytes + other.bytes,
        removedBytes + other.removedBytes,
        digest ^ other.digest);
  }

  public Totals minus(Totals other) {
    return plus(new Totals(-other.count, -other.bytes, -other.removedBytes, other.digest));
  }

  /** Whether additions must wait for the next {@link Horizon}. */
  public boolean hasTooManyRemovals() {
    return removedBytes > MAX_REMOVED_BYTES;
  }
}
