package io.gramme.core.causality;

import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/**
 * The rules by which the states of a convergent data type expire.
 *
 * <ol>
 *   <li>A state keeps its key alive from its {@linkplain StateTimes begin} to its end. A <i>gap</i>
 *       is an end at which no other state does. The states before a gap have expired when it has
 *       passed, or when a state follows it. They are then {@linkplain DataTypeState#emptied
 *       emptied}, but until a scan has done that, a state that arrives can close the gap.
 *   <li>An update neither merges nor supersedes expired states, so it removes nothing from a
 *       concurrent state that has kept their content alive.
 *   <li>A merge drops each state whose end is not after the cutoff of another version. If the state
 *       {@linkplain DataTypeState#followsDelete follows a delete}, it is only emptied.
 * </ol>
 *
 * <p>The merge stays associative, because the cutoff of a version is before its own end, and not
 * before that of a version that it supersedes. And a state that can be dropped supersedes only such
 * states, with no later end, or versions that {@linkplain LastingDeletes a delete beside it}
 * supersedes too.
 *
 * @param siblings the versions of a key
 */
record StateExpiry(Siblings siblings) {

  /** The end of a version that never expires. */
  private static final long ENDLESS = Long.MAX_VALUE;

  /** The most expired states whose content an update leaves in the record. */
  private static final int MAX_EXPIRED_STATES = 8;

  /** The highest size of that content. */
  private static final long MAX_EXPIRED_BYTES = 1 << 20;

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

  private static long beginOf(Version version) {
    StateTimes times = version.stateTimes();
    return times.isNone() ? version.time().millis() : times.beginMillis();
  }

  private static long cutoffOf(Version version) {
    StateTimes times = version.stateTimes();
    return times.isNone() ? version.time().millis() : times.cutoffMillis();
  }

  private static boolean hasContent(Version version) {
    return version.payload() instanceof DataTypeState state && state.exists();
  }

  private static boolean followsDelete(Version version) {
    return version.payload() instanceof DataTypeState state && state.followsDelete();
  }

  /** The latest end of the states that have content; none without such a state. */
  Expiry ofKey() {
    long end = latestEnd();
    return end == 0 || end == ENDLESS ? Expiry.NEVER : new Expiry.At(end);
  }

  private long latestEnd() {
    long end = 0;
    for (Version version : siblings.versions())
      if (hasContent(version)) end = Math.max(end, endOf(version));
    return end;
  }

  private boolean endsAtGap(Version version) {
    long end = endOf(version);
    if (end == ENDLESS || !hasContent(version)) return false;
    for (Version other : siblings.versions())
      if (hasContent(other) && beginOf(other) < end && end < endOf(other)) return false;
    return true;
  }

  /** The first gap, in milliseconds since 1970. */
  OptionalLong firstGap() {
    long first = ENDLESS;
    for (Version version : siblings.versions())
      if (endsAtGap(version)) first = Math.min(first, endOf(version));
    return first == ENDLESS ? OptionalLong.empty() : OptionalLong.of(first);
  }

  /** The last gap that is not after a time; 0 if there is none. */
  private long lastGap(long millis) {
    long last = 0;
    for (Version version : siblings.versions())
      if (endOf(version) <= millis && endsAtGap(version)) last = Math.max(last, endOf(version));
    return last;
  }

  /** The siblings by rule 1, at a time in milliseconds since 1970. */
  Siblings asOf(long nowMillis) {
    long gap = lastGap(nowMillis);
    if (gap == 0) return siblings;
    return new Siblings(
        siblings.versions().stream()
            .map(version -> endOf(version) > gap ? version : version.expiredForm())
            .toList());
  }

  /** The siblings by rule 2: none is emptied, or before a gap that a state follows. */
  Siblings withoutExpired() {
    long gap = lastGap(latestEnd() - 1);
    List<Version> rest = new ArrayList<>(siblings.size());
    for (Version version : siblings.versions())
      if (endOf(version) > gap && !version.isEmptiedState()) rest.add(version);
    return rest.size() == siblings.size() ? siblings : new Siblings(rest);
  }

  /** The siblings by rule 3. */
  Siblings withoutOutlived() {
    long cutoff = latestCutoff();
    List<Version> rest = new ArrayList<>(siblings.size());
    for (Version version : siblings.versions()) {
      if (endOf(version) > cutoff) rest.add(version);
      else if (followsDelete(version)) rest.add(version.expiredForm());
    }
    return new Siblings(rest);
  }

  private long latestCutoff() {
    long cutoff = 0;
    for (Version version : siblings.versions()) cutoff = Math.max(cutoff, cutoffOf(version));
    return cutoff;
  }

  /**
   * The cutoff of a new version of this record. It drops the emptied states, and the oldest expired
   * ones beyond the limits.
   *
   * @param millis time of that version
   */
  long nextCutoff(long millis) {
    long cutoff = latestCutoff();
    for (Version version : siblings.versions())
      if (version.isEmptiedState() && endOf(version) <= millis)
        cutoff = Math.max(cutoff, endOf(version));
    long gap = lastGap(millis);
    return gap == 0 ? cutoff : Math.max(cutoff, endBeyondLimits(gap));
  }

  /** The latest end of the states before a gap for which the limits have no room; else 0. */
  private long endBeyondLimits(long gap) {
    List<Version> latestFirst =
        siblings.versions().stream()
            .filter(it -> hasContent(it) && endOf(it) <= gap)
            .sorted(Comparator.comparingLong(StateExpiry::endOf).reversed())
            .toList();
    long bytes = 0;
    for (int i = 0; i < latestFirst.size(); i++) {
      bytes += latestFirst.get(i).payload().memoryBytes();
      if (i == MAX_EXPIRED_STATES || bytes > MAX_EXPIRED_BYTES) return endOf(latestFirst.get(i));
    }
    return 0;
  }

  /**
   * The begin of a version that follows these siblings, which are the states of a key that exists,
   * or none.
   *
   * @param ownMillis its begin in the second case
   */
  long nextBegin(long ownMillis) {
    long begin = siblings.isEmpty() ? ownMillis : Long.MAX_VALUE;
    for (Version version : siblings.versions()) begin = Math.min(begin, beginOf(version));
    return begin;
  }

  /**
   * The content of a version that follows these siblings, which are the states of a key that
   * exists, or none. The key keeps its end, unless the update has a later one.
   *
   * @param after the state after the update
   * @param own end that the lifetime of the update gives
   */
  Payload payloadOf(DataType type, State after, Expiry own) {
    if (after.isEmpty()) return new Tombstone();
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
