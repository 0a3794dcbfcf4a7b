package io.gramme.core.causality;

import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import java.util.List;
import java.util.Optional;

/**
 * The form in which format 5 stores a renewal under last-write-wins. The renewal supersedes that
 * version and its shorter renewals, and wins or loses against every other version exactly as the
 * original does.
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
    if (expiryMillis <= oldMillis) return Optional.empty();
    Value value = ((Value) original.payload()).expiring(new Expiry.At(expiryMillis));
    return derived(original, new Dot(writerIdOf(original.dot(), oldMillis), expiryMillis), value);
  }

  private static Optional<Version> derived(Version original, Dot dot, Payload payload) {
    HybridTime time = original.time();
    VersionVector past = original.seen().join(VersionVector.EMPTY.with(dot, time).before(dot));
    return past.covers(dot) || time.equals(HybridTime.LAST)
        ? Optional.empty()
        : Optional.of(new Version(dot, time, past, payload));
  }

  /**
   * The winner among siblings, renewed as far as another copy of its write was. Copies have equal
   * times but different dots, so the winner need not be the one that a client has renewed. The
   * order of versions stays.
   */
  static Version withRenewalsOf(List<Version> siblings, Version winner) {
    Version longest = winner;
    for (Version other : siblings)
      if (other != winner && other.time().equals(winner.time()) && isRenewal(other))
        longest = renewedAs(other, longest).orElse(longest);
    return longest;
  }

  /** An expired copy has no value to compare, but the entry of its request. */
  private static Optional<Version> renewedAs(Version renewal, Version copy) {
    long expiryMillis = renewal.dot().counter();
    if (prolongs(renewal, copy.payload())) return of(copy, expiryMillis);
    if (!copy.isTombstone()) return Optional.empty();
    Optional<RequestEntry.Request> request = requestEntryOf(renewal).map(RequestEntry::request);
    return requestEntryOf(copy)
        .filter(entry -> request.equals(Optional.of(entry.request())))
        .flatMap(entry ->
            derived(copy, new Dot(writerIdOf(entry.dot()), expiryMillis), renewal.payload()));
  }

  private static boolean isRenewal(Version version) {
    return version.expiresMillis().orElse(0) == version.dot().counter();
  }

  /** The request entry of the write that has created a version, or the original of a renewal. */
  private static Optional<RequestEntry> requestEntryOf(Version version) {
    Dot dot = version.dot();
    return version.past().requests().list().stream()
        .filter(it -> it.dot().equals(dot) || writerIdOf(it.dot()) == dot.writerId())
        .findFirst();
  }

  private static long writerIdOf(Dot original, long expiryMillis) {
    return original.counter() == expiryMillis ? original.writerId() : writerIdOf(original);
  }

  private static long writerIdOf(Dot written) {
    return Ballots.unreserved(written.writerId() - WRITER_IDS + written.counter() % WRITER_IDS);
  }

  /** The dots of all renewals that a version can get; none unless it has an expiring value. */
  static VersionVector allOf(Version original) {
    if (!(original.payload() instanceof Value value && value.expiry() instanceof Expiry.At end))
      return VersionVector.EMPTY;
    return VersionVector.EMPTY.with(
        new Dot(writerIdOf(original.dot(), end.millis()), MAX_COUNTER), original.time());
  }

  /** Whether a version has the same value as a payload, with a later expiry. */
  public static boolean prolongs(Version version, Payload payload) {
    return version.payload() instanceof Value stored
        && stored.expiry() instanceof Expiry.At end
        && payload instanceof Value value
        && value.expiry().hasPassed(end.millis())
        && value.expiring(end).equals(stored);
  }
}
