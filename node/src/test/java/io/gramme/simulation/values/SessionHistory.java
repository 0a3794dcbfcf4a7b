package io.gramme.simulation.values;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Key;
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
 * renewals, and must have its longest acknowledged expiry.
 */
final class SessionHistory {

  private static final Comparator<Version> RANK =
      Comparator.comparing(Version::time).thenComparing(Version::dot);

  final Key key;

  /** Whether a fault may have taken an acknowledged version. */
  boolean isExcused;

  private final Map<Dot, Version> originals = new HashMap<>();
  private final List<Version> acknowledged = new ArrayList<>();
  private final Set<Dot> loggedOut = new HashSet<>();

  /** All versions that a replica has stored, acknowledged or not. */
  private final Set<Version> stored = new HashSet<>();

  SessionHistory(Key key) {
    this.key = key;
  }

  void derived(Version renewed, Version from) {
    originals.put(renewed.dot(), originalOf(from));
  }

  void acknowledged(Siblings siblings) {
    acknowledged.addAll(siblings.versions());
  }

  /** A delete that has read these versions has returned 204 or 404. */
  void loggedOut(Siblings read) {
    for (Version version : read.versions()) loggedOut.add(originalOf(version).dot());
  }

  void stored(Siblings siblings) {
    for (Version version : siblings.versions()) stored.add(originalOf(version));
  }

  /**
   * Checks a merge of a replica, which may have rejected it.
   *
   * @return whether a renewal has met another version with its time
   */
  boolean checkMerge(Siblings before, Siblings sent, Siblings after) {
    if (before.isEmpty() || sent.isEmpty() || after.isEmpty()) return false;
    Version old = before.versions().get(0);
    Version other = sent.versions().get(0);
    Version now = after.versions().get(0);
    if (!now.dot().equals(old.dot())) {
      int order = RANK.compare(originalOf(now), originalOf(old));
      if (order < 0) throw broken("a renewal undoes a logout or a write");
      if (order == 0 && expiryOf(now) < expiryOf(old))
        throw broken("a renewal shortens a lifetime");
    }
    return old.time().equals(other.time())
        && !originalOf(old).dot().equals(originalOf(other).dot())
        && (originals.containsKey(old.dot()) || originals.containsKey(other.dot()));
  }

  /**
   * Checks what all replicas store on the healed ring.
   *
   * @param nowMillis a time that no clock has reached
   */
  void checkEnd(Siblings end, long nowMillis) {
    Optional<Version> live = end.values().findFirst();
    if (live.isPresent() && loggedOut.contains(originalOf(live.get()).dot()))
      throw broken("a renewal undoes a logout");
    for (Version each : acknowledged) {
      Version original = originalOf(each);
      if (live.isPresent() && RANK.compare(originalOf(live.get()), original) < 0)
        throw broken("a renewal undoes a logout or a write");
      boolean isWinner = stored.stream().allMatch(other -> RANK.compare(other, original) <= 0);
      if (isWinner
          && expiryOf(each) > nowMillis
          && live.map(this::expiryOf).orElse(0L) < expiryOf(each))
        throw broken("an acknowledged lifetime is lost");
    }
  }

  /** A renewal has its expiry in its dot, also as a tombstone. */
  private long expiryOf(Version version) {
    return originals.containsKey(version.dot())
        ? version.dot().counter()
        : version.expiresMillis().orElse(0);
  }

  private Version originalOf(Version version) {
    return originals.getOrDefault(version.dot(), version);
  }

  private ViolationException broken(String what) {
    return new ViolationException(key, what + " of " + key.name().text());
  }
}
