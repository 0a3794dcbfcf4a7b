package io.gramme.request.consensus;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Tag;
import io.gramme.core.causality.VersionVector;
import io.gramme.request.coordination.ReadOutcome;
import java.util.List;
import java.util.Optional;

/** One thing that a conditional write requires of a key in an ordinary bucket. */
public sealed interface Check {

  /**
   * Whether the check holds.
   *
   * @param read what a client would receive; no refusal
   */
  boolean holds(ReadOutcome read);

  /** Whether it holds only for versions that the client knows. These never return. */
  default boolean namesVersions() {
    return false;
  }

  /** The key has a value, as {@code If-Match: *} requires. */
  record HasValue() implements Check {
    @Override
    public boolean holds(ReadOutcome read) {
      return valueIn(read).isPresent();
    }
  }

  /** The key has no value, as {@code If-None-Match: *} requires. */
  record HasNoValue() implements Check {
    @Override
    public boolean holds(ReadOutcome read) {
      return valueIn(read).isEmpty();
    }
  }

  /** The key has a value with one of these tags. */
  record TagIn(List<Tag> tags) implements Check {
    @Override
    public boolean holds(ReadOutcome read) {
      return valueIn(read)
          .filter(it -> tags.contains(Tag.of(it.siblings(), it.context())))
          .isPresent();
    }

    @Override
    public boolean namesVersions() {
      return tags.size() == 1;
    }
  }

  /** The key has no value with one of these tags. */
  record TagNotIn(List<Tag> tags) implements Check {
    @Override
    public boolean holds(ReadOutcome read) {
      return !new TagIn(tags).holds(read);
    }
  }

  /**
   * The key has no value that was written after a time.
   *
   * @param millis milliseconds since 1970
   */
  record UnmodifiedSince(long millis) implements Check {
    @Override
    public boolean holds(ReadOutcome read) {
      return valueIn(read).filter(it -> it.siblings().latestTime().millis() > millis).isEmpty();
    }
  }

  /** The key has exactly the versions of a context, which may be tombstones. */
  record Unchanged(VersionVector seen) implements Check {
    @Override
    public boolean holds(ReadOutcome read) {
      return read instanceof ReadOutcome.Found it
          && it.context().hasSameVersionsAs(new Context(seen, ""));
    }

    @Override
    public boolean namesVersions() {
      return true;
    }
  }

  /** A context covers each value, so that the write replaces no sibling that its client lacks. */
  record Covered(VersionVector seen) implements Check {
    @Override
    public boolean holds(ReadOutcome read) {
      return valueIn(read).stream()
          .flatMap(it -> it.siblings().values())
          .allMatch(it -> Proposals.isCovered(it, seen));
    }
  }

  private static Optional<ReadOutcome.Found> valueIn(ReadOutcome read) {
    return read instanceof ReadOutcome.Found found && !found.siblings().isDeleted()
        ? Optional.of(found)
        : Optional.empty();
  }
}
