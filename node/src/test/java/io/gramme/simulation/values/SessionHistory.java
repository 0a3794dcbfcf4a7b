package io.gramme.simulation.values;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import io.gramme.simulation.ViolationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known of one key with renewals. A successful renewal extends the TTL until a later write,
 * and no renewal undoes a logout or a later write. Each login has its own text.
 */
final class SessionHistory {

  /** A renewal that would gain less than this part of its lifetime moves no expiry. */
  private static final int MIN_GAIN_DIVISOR = 10;

  final Key key;

  /** Row "any write": a lost disk may take a plain write. A renewal has a majority. */
  boolean hasLostDisk;

  private final List<Version> written = new ArrayList<>();
  private final List<Version> renewed = new ArrayList<>();
  private final List<Version> loggedOut = new ArrayList<>();

  /** All plain versions that a node has stored, acknowledged or not. */
  private final Map<Dot, Version> plain = new HashMap<>();

  /** The login of each version, which its expired form no longer shows. */
  private final Map<Dot, String> logins = new HashMap<>();

  SessionHistory(Key key) {
    this.key = key;
  }

  void stored(Siblings siblings) {
    for (Version version : siblings.versions()) {
      if (!Proposals.isProposal(version)) plain.putIfAbsent(version.dot(), version);
      if (version.payload() instanceof Value value) logins.put(version.dot(), value.data().text());
    }
  }

  /** A late copy of a write returns the renewal that has replaced it. */
  void written(Siblings siblings) {
    stored(siblings);
    siblings.versions().stream().filter(it -> !Proposals.isProposal(it)).forEach(written::add);
  }

  /** A delete that has read these versions has returned 204 or 404. */
  void loggedOut(Siblings read) {
    stored(read);
    loggedOut.addAll(read.versions());
  }

  /**
   * A renewal has returned a version.
   *
   * @param readMillis the time of its node when it read the key
   */
  void renewed(Version version, long readMillis, Lifetime lifetime) {
    long millis = 1_000 * lifetime.seconds();
    if (expiryOf(version) < readMillis + millis - millis / MIN_GAIN_DIVISOR)
      throw broken("a successful renewal does not extend the lifetime");
    stored(Siblings.of(version));
    renewed.add(version);
  }

  boolean hasTie() {
    return plain.values().stream().map(Version::time).distinct().count() < plain.size();
  }

  /**
   * Checks what all replicas store on the healed ring.
   *
   * @param nowMillis a time that no clock has reached
   */
  void checkEnd(Siblings end, long nowMillis) {
    Optional<Version> live = end.values().findFirst();
    if (!hasLostDisk) live.ifPresent(this::checkUndoesNothing);
    for (Version each : renewed) {
      if (expiryOf(each) <= nowMillis || mayBeReplaced(each)) continue;
      if (live.filter(it -> areOfOneLogin(it, each) && expiryOf(it) >= expiryOf(each)).isEmpty())
        throw broken("an acknowledged lifetime is lost");
    }
  }

  private void checkUndoesNothing(Version live) {
    if (loggedOut.stream().anyMatch(it -> areOfOneLogin(it, live)))
      throw broken("a renewal undoes a logout");
    HybridTime time = timesOfLogin(live).max(HybridTime::compareTo).orElseThrow();
    if (written.stream().anyMatch(it -> it.time().compareTo(time) > 0))
      throw broken("a renewal undoes a write");
  }

  /** A renewal that has moved no expiry has returned a plain write, which can lose a tie. */
  private boolean mayBeReplaced(Version renewal) {
    boolean isPlain = !Proposals.isProposal(renewal);
    HybridTime time = timesOfLogin(renewal).min(HybridTime::compareTo).orElseThrow();
    return isPlain && hasLostDisk
        || plain.values().stream()
            .filter(it -> !areOfOneLogin(it, renewal))
            .anyMatch(it -> it.time().compareTo(time) > 0 || isPlain && it.time().equals(time));
  }

  private Stream<HybridTime> timesOfLogin(Version version) {
    return plain.values().stream().filter(it -> areOfOneLogin(it, version)).map(Version::time);
  }

  private boolean areOfOneLogin(Version one, Version value) {
    return logins.get(value.dot()).equals(logins.get(one.dot()));
  }

  private static long expiryOf(Version version) {
    return version.expiresMillis().orElse(0);
  }

  private ViolationException broken(String what) {
    return new ViolationException(key, what + " of " + key.name().text());
  }
}
