package io.gramme.bench.soak.check;

import io.gramme.bench.soak.history.Key;

/** A result for one key that no correct store returns. */
public record Violation(Type type, Key key, String evidence) {

  /** The kinds of violations. */
  public enum Type {
    /** An acknowledged write is missing, and no write that may replace it explains that. */
    LOST,
    /** A value exists although a write, delete or remove that had read it has taken effect. */
    RETURNED,
    /** With last-write-wins, a write wins over one that began after its response. */
    OLDER_WRITE_WINS,
    /** A value is two siblings, or an increment counts more than once. */
    TWICE,
    /** A bucket with last-write-wins returns siblings. */
    SEVERAL_WINNERS,
    /** A value or count is not that of any write. */
    NEVER_WRITTEN,
    /** The results of a query are out of order, or one occurs twice. */
    UNORDERED,
    /** Replicas or nodes differ on a healed ring. */
    DIVERGED,
    /** A healed ring does not return a key. */
    UNREADABLE,
    /** A valid request received a response that the API does not permit. */
    INVALID_RESPONSE
  }

  @Override
  public String toString() {
    return "%s %s (%s, n_val %d, %s): %s"
        .formatted(type, key.name(), key.kind(), key.replicas(), key.quorum(), evidence);
  }
}
