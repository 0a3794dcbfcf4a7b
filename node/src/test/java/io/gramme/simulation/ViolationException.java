package io.gramme.simulation;

import io.gramme.core.model.Key;
import java.util.Optional;

/** The store has broken a promise. */
public final class ViolationException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient Optional<Key> key;

  public ViolationException(String what) {
    this(Optional.empty(), what);
  }

  /** The trace of this violation omits the other keys. */
  public ViolationException(Key key, String what) {
    this(Optional.of(key), what);
  }

  private ViolationException(Optional<Key> key, String what) {
    super(what, null, false, false);
    this.key = key;
  }

  Optional<Key> key() {
    return key;
  }
}
