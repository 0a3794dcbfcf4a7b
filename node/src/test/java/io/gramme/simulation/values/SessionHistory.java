package io.gramme.simulation.values;

import io.gramme.core.causality.RenewedVersion;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.simulation.ViolationException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What is known of one key with renewals. The winner of its versions must be the same as without
 * renewals, and must have the longest acknowledged expiry of any copy of its write.
 */
final class SessionHistory {

  private static final Comparator<Version> RANK =
      Comparator.comparing(Version::time).thenComparing(Version::dot);

  /** No session has that many writes, so a higher counter is the expiry of a renewal. */
  private static final long MAX_WRITES = 1_000;

  final Key key;

  /** Whether a fault may have taken an acknowledged version. */
  boolean isExcused;

  /** The versions that were written, by the writer id of their renewals. */
  private final Map<Long, Version> originals = new HashMap<>();

  private final List<Version> acknowledged = new ArrayList<>();
  private final List<Version> loggedOut = new ArrayList<>();

  /** All versions that a replica has stored, acknowledged or not. */
  private final Set<Version> stored = new HashSet<>();

  SessionHistory(Key key) {
    this.key = key;
  }

  /** Records versions from which a client or a merge can derive a renewal. */
  void seen(Siblings siblings) {
    for (Version version : siblings.versions()) {
      // A replica can renew a copy at once, so that only its renewal appears.
      if (isRenewal(version)) originals.putIfAbsent(version.dot().writerId(), version);
      else if (version.isTombstone()) originals.putIfAbsent(renewalIdOf(version), version);
      else originals.put(renewalIdOf(version), version);
    }
  }

  void acknowledged(Siblings siblings) {
    acknowledged.addAll(siblings.versions());
  }

  /** A delete that has read these versions has returned 204 or 404. */
  void loggedOut(Siblings read) {
    loggedOut.addAll(read.versions());
  }

  void stored(Siblings siblings) {
    seen(siblings);
    stored.addAll(siblings.versions());
  }

  /**
   * Checks a merge of a replica, which may have rejected it.
   *
   * @return whether a renewal has met another version with its time
   */
  boolean checkMerge(Siblings before, Siblings sent, Siblings after) {
    if (before.isEmpty() || sent.isEmpty() || after.isEmpty()) return false;
    List.of(before, sent, after).forEach(this::seen);
    Version old = before.versions().get(0);
    Version other = sent.versions().get(0);
    Version now = after.versions().get(0);
    if (!now.dot().equals(old.dot())) {
      int order = RANK.compare(originalOf(now), originalOf(old));
      if (order < 0) throw broken("a renewal undoes a logout or a write");
      if (order == 0 && expiryOf(now) < expiryOf(old))
        throw broken("a renewal shortens a lifetime");
      if (isRenewal(old)
          && !old.isTombstone()
          && areCopies(now, old)
          && isWinner(old)
          && expiryOf(now) < expiryOf(old)) throw broken("a late copy undoes a renewal");
    }
    return old.time().equals(other.time())
        && !originalOf(old).dot().equals(originalOf(other).dot())
        && (isRenewal(old) || isRenewal(other));
  }

  /**
   * Checks what all replicas store on the healed ring.
   *
   * @param nowMillis a time that no clock has reached
   */
  void checkEnd(Siblings end, long nowMillis) {
    Optional<Version> live = end.values().findFirst();
    if (live.isPresent()
        && loggedOut.stream()
            .anyMatch(it -> originalOf(it).dot().equals(originalOf(live.get()).dot())))
      throw broken("a renewal undoes a logout");
    for (Version each : acknowledged) {
      Version original = originalOf(each);
      if (live.isPresent() && RANK.compare(originalOf(live.get()), original) < 0)
        throw broken("a renewal undoes a logout or a write");
      if (isWinner(each)
          && expiryOf(each) > nowMillis
          && live.map(this::expiryOf).orElse(0L) < expiryOf(each))
        throw broken("an acknowledged lifetime is lost");
    }
  }

  /**
   * Row "one of two concurrent writes": another write that outranks a version ends its renewals
   * too.
   */
  private boolean isWinner(Version version) {
    Version original = originalOf(version);
    return stored.stream()
        .allMatch(it -> RANK.compare(originalOf(it), original) <= 0 || areCopies(it, version));
  }

  /** A renewal has its expiry in its dot, also as a tombstone. */
  private long expiryOf(Version version) {
    return isRenewal(version) ? version.dot().counter() : version.expiresMillis().orElse(0);
  }

  private Version originalOf(Version version) {
    return originals.getOrDefault(
        isRenewal(version) ? version.dot().writerId() : renewalIdOf(version), version);
  }

  /** Each request has its own value. */
  private boolean areCopies(Version one, Version other) {
    return originalOf(one).payload() instanceof Value first
        && originalOf(other).payload() instanceof Value second
        && first.data().equals(second.data())
        && one.time().equals(other.time());
  }

  private static boolean isRenewal(Version version) {
    return version.dot().counter() > MAX_WRITES;
  }

  /** It depends only on the dot, so an expired version has it too. */
  private static long renewalIdOf(Version original) {
    Value any = Value.text("").expiring(new Expiry.At(MAX_WRITES + 1));
    Version full = new Version(original.dot(), original.time(), VersionVector.EMPTY, any);
    return RenewedVersion.of(full, MAX_WRITES + 2).orElseThrow().dot().writerId();
  }

  private ViolationException broken(String what) {
    return new ViolationException(key, what + " of " + key.name().text());
  }
}
