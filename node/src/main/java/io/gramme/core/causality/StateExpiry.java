package io.gramme.core.causality;

import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import java.util.ArrayList;
import java.util.List;

/**
 * The rules by which the states of a convergent data type expire.
 *
 * <ol>
 *   <li>A key has expired when the latest end of its states has passed. They are then {@linkplain
 *       DataTypeState#emptied emptied}.
 *   <li>An update neither merges nor supersedes emptied states, so it removes nothing from a
 *       concurrent state that has kept their content alive.
 *   <li>A merge drops each state whose end is not after the time of another version. If the state
 *       {@linkplain DataTypeState#followsDelete follows a delete}, it is only emptied.
 * </ol>
 *
 * <p>The merge stays associative, because a version is later than all that it supersedes, and a
 * state that can be dropped supersedes only such states, with no later end, or versions that
 * {@linkplain LastingDeletes a delete beside it} supersedes too.
 *
 * @param siblings the versions of a key
 */
record StateExpiry(Siblings siblings) {

  /** The end of a version that never expires. */
  private static final long ENDLESS = Long.MAX_VALUE;

  /** Whether some version is a state with an end, in either form. */
  static boolean appliesTo(List<Version> versions) {
    for (int i = 0; i < versions.size(); i++) if (endOf(versions.get(i)) != ENDLESS) return true;
    return false;
  }

  private static long endOf(Version version) {
    return version.payload() instanceof DataTypeState state
            && state.expiry() instanceof Expiry.At at
        ? at.millis()
        : ENDLESS;
  }

  private static boolean followsDelete(Version version) {
    return version.payload() instanceof DataTypeState state && state.followsDelete();
  }

  /** The latest end of the states that have content; none without such a state. */
  Expiry ofKey() {
    long end = 0;
    for (Version version : siblings.versions())
      if (version.payload() instanceof DataTypeState state && state.exists())
        end = Math.max(end, endOf(version));
    return end == 0 || end == ENDLESS ? Expiry.NEVER : new Expiry.At(end);
  }

  /** The siblings by rule 1, at a time in milliseconds since 1970. */
  Siblings asOf(long nowMillis) {
    if (!ofKey().hasPassed(nowMillis)) return siblings;
    return new Siblings(
        siblings.versions().stream()
            .map(version -> endOf(version) == ENDLESS ? version : version.expiredForm())
            .toList());
  }

  /** The siblings by rule 2. */
  Siblings withoutEmptied() {
    return new Siblings(siblings.versions().stream().filter(it -> !it.isEmptiedState()).toList());
  }

  /** The siblings by rule 3. */
  Siblings withoutOutlived() {
    long latestMillis = siblings.latestTime().millis();
    List<Version> rest = new ArrayList<>(siblings.size());
    for (Version version : siblings.versions()) {
      if (endOf(version) > latestMillis) rest.add(version);
      else if (followsDelete(version)) rest.add(version.expiredForm());
    }
    return new Siblings(rest);
  }

  /**
   * The content of a version that follows these siblings, which are the states of a key that
   * exists, or none. The key keeps its end, unless the update has a later one.
   *
   * @param after the state after the update
   * @param own end that the lifetime of the update gives
   */
  Payload payloadOf(DataType type, State after, Expiry own) {
    if (after.root().isEmpty()) return new Tombstone();
    Expiry end = Expiry.NEVER;
    if (after.exists()) end = siblings.isEmpty() ? own : later(ofKey(), own);
    boolean followsDelete = siblings.versions().stream().anyMatch(StateExpiry::followsDelete);
    return new DataTypeState(type, after.exists(), Blob.wrap(after.encoded()), end, followsDelete);
  }

  private static Expiry later(Expiry one, Expiry other) {
    if (!(one instanceof Expiry.At first && other instanceof Expiry.At second)) return Expiry.NEVER;
    return first.millis() >= second.millis() ? first : second;
  }

  /**
   * The dots of the emptied states that no merge drops. A delete supersedes them, so that they do
   * not pile up in a key that is deleted and expires again and again.
   */
  VersionVector seenByRemains() {
    return new Siblings(
            siblings.versions().stream()
                .filter(it -> it.isEmptiedState() && followsDelete(it))
                .toList())
        .seen()
        .withoutRequests();
  }
}
