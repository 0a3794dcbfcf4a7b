package io.gramme.soak.history;

/**
 * The keys of one bucket whose names begin with a prefix.
 *
 * @param replicas {@code n_val} of the bucket
 */
public record KeyRange(Key.Kind kind, int replicas, String prefix) {

  public boolean contains(Key key) {
    return key.kind() == kind && key.replicas() == replicas && key.name().startsWith(prefix);
  }
}
