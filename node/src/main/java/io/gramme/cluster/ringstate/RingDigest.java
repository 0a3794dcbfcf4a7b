package io.gramme.cluster.ringstate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import java.util.Objects;

/**
 * A summary of a {@link RingState}. By it, another node detects which parts differ, and which
 * version is later.
 *
 * @param root of the {@link RingIdentity}; {@link RingId#NONE} if there is no ring
 * @param version the current version
 * @param epoch of that version; 0 if there is no ring
 * @param progress digest of the transfer progress
 * @param addresses digest of the addresses
 * @param staging digest of the staged changes
 * @param support digest of the features of nodes; 0 from a version that does not store them
 * @param founders of the identity
 */
public record RingDigest(
    RingId root,
    RingId version,
    long epoch,
    long progress,
    long addresses,
    long staging,
    long support,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String founders) {

  /** The digest of a state without a ring. */
  public static final RingDigest BLANK =
      new RingDigest(RingId.NONE, RingId.NONE, 0, 0, 0, 0, 0, "");

  /** Rejects malformed founders. */
  public RingDigest {
    founders = new RingIdentity(root, Objects.requireNonNullElse(founders, "")).founders();
  }

  RingIdentity identity() {
    return new RingIdentity(root, founders);
  }

  /** Whether there is no ring. */
  boolean isBlank() {
    return epoch == 0;
  }

  /** Whether both can belong to one ring. */
  boolean isSameRing(RingDigest other) {
    return !identity().excludes(other.identity());
  }

  boolean hasLaterVersionThan(RingDigest other) {
    return epoch != other.epoch ? epoch > other.epoch : version.compareTo(other.version) > 0;
  }
}
