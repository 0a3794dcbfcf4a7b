package io.gramme.soak.history;

/**
 * A bucket with a change feed.
 *
 * @param replicas its {@code n_val}
 */
public record Feed(Key.Kind kind, int replicas) {

  public boolean contains(Key key) {
    return key.kind() == kind && key.replicas() == replicas;
  }

  /** A key of this bucket, as a consumer reads it. */
  public Key key(String name) {
    return new Key(kind, replicas, Key.Quorum.STRICT, name);
  }

  /** The majority of the replicas. So many lost logs end a cursor. */
  public int majority() {
    return replicas / 2 + 1;
  }
}
