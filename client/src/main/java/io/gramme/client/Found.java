package io.gramme.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The result of a read.
 *
 * @param siblings the values: empty if the key has none, several after concurrent writes. Deleted
 *     and duplicate siblings are not included
 * @param context for a write that replaces these values; {@link Context#NONE} if the key never had
 *     a value, or if its tombstone was reaped. In a consistent type, every read has a context
 * @param secondsLeft the time until the last value expires; 0 if one does not expire, or if there
 *     is none
 * @param resolver merges siblings
 * @param revision in a consistent type, the number of the write that has stored the value. The
 *     revisions of a key grow, so they serve as fencing tokens. 0 without a value, and in other
 *     types
 * @param <T> the type of the values
 */
public record Found<T>(
    List<T> siblings, Context context, long secondsLeft, Resolver<T> resolver, long revision) {

  /**
   * Copies the list.
   *
   * @throws IllegalArgumentException if {@code secondsLeft} or {@code revision} is negative
   */
  public Found {
    if (secondsLeft < 0) throw new IllegalArgumentException("negative time left: " + secondsLeft);
    if (revision < 0) throw new IllegalArgumentException("negative revision: " + revision);
    siblings = List.copyOf(siblings);
  }

  /** A result without a revision. */
  public Found(List<T> siblings, Context context, long secondsLeft, Resolver<T> resolver) {
    this(siblings, context, secondsLeft, resolver, 0);
  }

  /** The index entries of all siblings, each once. A write with the context keeps them. */
  public List<IndexEntry> entries() {
    return context.entries();
  }

  /** Whether there is no value. */
  public boolean isEmpty() {
    return siblings.isEmpty();
  }

  /**
   * The time until the key has no value, in whole seconds, rounded up. Empty if a value does not
   * expire, or if there is none. For siblings, this is the time of the last one.
   */
  public Optional<Duration> expiresIn() {
    return secondsLeft > 0 ? Optional.of(Duration.ofSeconds(secondsLeft)) : Optional.empty();
  }

  /**
   * The value; the bucket's resolver merges siblings. Empty if there is none.
   *
   * @throws UnresolvedSiblingsException if there are siblings and the bucket has no resolver
   */
  public Optional<T> value() {
    if (siblings.isEmpty()) return Optional.empty();
    return Optional.of(siblings.size() > 1 ? resolver.resolve(siblings) : siblings.get(0));
  }
}
