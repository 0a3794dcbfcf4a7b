package io.gramme.core.causality;

import io.gramme.core.model.Expiry;
import io.gramme.core.model.Value;
import java.util.Optional;

/**
 * Derives the renewal of a version under last-write-wins. The renewal supersedes that version and
 * its shorter renewals, and wins or loses against every other version exactly as the original does.
 *
 * <pre>
 *   time   that of the original
 *   dot    for its dot (w, c): the writer id w − 2^40 + (c mod 2^40), the expiry as the counter
 *   past   its past and dot, and all lower counters of that writer id
 * </pre>
 *
 * <p>Equal times are ordered by dot, so the writer id is a neighbour of the original's. Nodes that
 * derive the same expiry derive the same version.
 */
public final class RenewedVersion {

  /** No expiry, and so no counter of a renewal, reaches this number before the year 37,000. */
  static final long MAX_COUNTER = (1L << 50) - 1;

  private static final long WRITER_IDS = 1L << 40;

  private RenewedVersion() {}

  /**
   * The version with a later expiry.
   *
   * @param original a version with an expiring value, which may be a renewal itself
   * @return empty if the expiry is not later, or if no write could win against the version by time
   */
  public static Optional<Version> of(Version original, long expiryMillis) {
    long oldMillis = original.expiresMillis().orElse(Long.MAX_VALUE);
    if (expiryMillis <= oldMillis || original.time().equals(HybridTime.LAST))
      return Optional.empty();
    Dot old = original.dot();
    long writerId =
        old.counter() == oldMillis
            ? old.writerId()
            : Ballots.unreserved(old.writerId() - WRITER_IDS + old.counter() % WRITER_IDS);
    Dot dot = new Dot(writerId, expiryMillis);
    VersionVector past = original.seen().with(new Dot(writerId, expiryMillis - 1), original.time());
    if (past.covers(dot)) return Optional.empty();
    Value value = ((Value) original.payload()).expiring(new Expiry.At(expiryMillis));
    return Optional.of(new Version(dot, original.time(), past, value));
  }

  /**
   * Whether a delete writes after its read. With renewals, it does so also without a value: a
   * tombstone may be an expired value whose renewal is under way, and only a later time wins
   * against that.
   *
   * @param allowsRenewals whether the bucket of the key can have renewed versions
   */
  public static boolean needsTombstone(Siblings read, boolean allowsRenewals) {
    return !read.isDeleted() || allowsRenewals && read.dataType().isEmpty();
  }
}
