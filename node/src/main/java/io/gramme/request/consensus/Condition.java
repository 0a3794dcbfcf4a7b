package io.gramme.request.consensus;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Context;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a write requires of a key in a consistent type. A key without a value has the revision
 * {@link #NO_VALUE} here, also if it has a tombstone or an expired value. Each condition on
 * revisions is therefore a finite set, or the complement of one.
 *
 * @param revisions distinct revisions in ascending order
 * @param isExcluding whether the condition holds for all other revisions instead of these
 * @param latestMillis latest permitted time of a value, in milliseconds since 1970
 */
public record Condition(List<Long> revisions, boolean isExcluding, long latestMillis) {

  /** The revision of a key without a value. No write has it. */
  public static final long NO_VALUE = 0;

  private static final long ANY_TIME = Long.MAX_VALUE;

  /** Holds for every key. */
  public static final Condition NONE = new Condition(List.of(), true, ANY_TIME);

  /** Holds for a key with a value, as {@code If-Match: *}. */
  public static final Condition HAS_VALUE = new Condition(List.of(NO_VALUE), true, ANY_TIME);

  /** Holds for a key without a value, as {@code If-None-Match: *}. */
  public static final Condition HAS_NO_VALUE = new Condition(List.of(NO_VALUE), false, ANY_TIME);

  public Condition {
    revisions = revisions.stream().distinct().sorted().toList();
  }

  /**
   * Holds for the value that a context came with. That of an ordinary type never holds.
   *
   * @param ifEmpty the meaning of an empty context: its read found no value, or there was no read
   */
  public static Condition of(Context context, Condition ifEmpty) {
    return context.seen().isEmpty()
        ? ifEmpty
        : revisionIn(List.of(Ballots.revisionOf(context.seen())));
  }

  /** Holds for a value with one of these revisions, and never if there is none. */
  public static Condition revisionIn(Collection<Long> revisions) {
    return new Condition(ofValues(revisions), false, ANY_TIME);
  }

  /** Holds for a value with another revision, and for a key without a value. */
  public static Condition revisionNotIn(Collection<Long> revisions) {
    return new Condition(ofValues(revisions), true, ANY_TIME);
  }

  /**
   * Holds for a value that was written at this time or earlier, and for a key without a value.
   *
   * @param millis milliseconds since 1970
   */
  public static Condition unmodifiedSince(long millis) {
    return new Condition(List.of(), true, millis);
  }

  /** Holds if both conditions hold. */
  public Condition and(Condition other) {
    Stream<Long> both;
    if (!isExcluding) both = revisions.stream().filter(other::permits);
    else if (!other.isExcluding) both = other.revisions.stream().filter(this::permits);
    else both = Stream.concat(revisions.stream(), other.revisions.stream());
    return new Condition(
        both.toList(),
        isExcluding && other.isExcluding,
        Math.min(latestMillis, other.latestMillis));
  }

  /**
   * Whether the condition holds for a key.
   *
   * @param revision revision of its value, or {@link #NO_VALUE}
   * @param modifiedMillis time of its value, in milliseconds since 1970
   */
  public boolean holds(long revision, long modifiedMillis) {
    return permits(revision) && (revision == NO_VALUE || modifiedMillis <= latestMillis);
  }

  /**
   * Whether the condition holds only for the value of one revision. A revision never returns, so at
   * most one of all writes with such a condition takes effect.
   */
  public boolean namesOneRevision() {
    return !isExcluding && revisions.size() == 1 && revisions.get(0) != NO_VALUE;
  }

  private boolean permits(long revision) {
    return revisions.contains(revision) != isExcluding;
  }

  private static List<Long> ofValues(Collection<Long> revisions) {
    return revisions.stream().filter(revision -> revision > NO_VALUE).toList();
  }
}
