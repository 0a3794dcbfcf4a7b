package io.gramme.cluster.ringstate;

import io.gramme.core.ring.RingId;

/**
 * A summary of a {@link RingState}. By it, another node detects which parts differ, and which
 * version is later.
 *
 * @param root the first version of the ring; {@link RingId#NONE} if there is no ring
 * @param version the current version
 * @param epoch of that version; 0 if there is no ring
 * @param progress digest of the transfer marks
 * @param addresses digest of the addresses
 * @param staging digest of the staged changes
 * @param support digest of the features of nodes; 0 from a version that does not store them
 */
public record RingDigest(
    RingId root,
    RingId version,
    long epoch,
    long progress,
    long addresses,
    long staging,
    long support) {

  /** The digest of a state without a ring. */
  public static final RingDigest BLANK = new RingDigest(RingId.NONE, RingId.NONE, 0, 0, 0, 0, 0);

  /** Whether there is no ring. */
  boolean isBlank() {
    return epoch == 0;
  }

  /** Whether both can belong to one ring: they have the same root, or one has no ring. */
  boolean isSameRing(RingDigest other) {
    return isBlank() || other.isBlank() || root.equals(other.root);
  }

  boolean hasLaterVersionThan(RingDigest other) {
    return epoch != other.epoch ? epoch > other.epoch : version.compareTo(other.version) > 0;
  }
}
