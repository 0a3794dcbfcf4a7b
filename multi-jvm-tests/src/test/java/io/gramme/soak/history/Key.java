package io.gramme.soak.history;

import java.util.List;

/**
 * A key of a soak run, with the options of all its requests.
 *
 * @param replicas {@code n_val} of its bucket
 */
public record Key(Kind kind, int replicas, Quorum quorum, String name) {

  /** The content of a key, and the way in which concurrent writes merge. */
  public enum Kind {
    LAST_WRITE_WINS,
    SIBLINGS,
    COUNTER,
    SET,
    MAP,
    /** A key of a consistent type, whose writes do not merge. */
    CONSISTENT;

    /** The kinds that are always writeable. */
    public static final List<Kind> ORDINARY = List.of(LAST_WRITE_WINS, SIBLINGS, COUNTER, SET, MAP);
  }

  /** The nodes that count for a request. */
  public enum Quorum {
    /** Fallbacks count, so a read can be stale during a fault. */
    SLOPPY,
    /** Only primaries count, so a read meets each acknowledged write. */
    STRICT,
    /** One node suffices, so only a token makes a read meet a write. */
    ONE
  }
}
