package io.gramme.core.causality;

/** States as bytes on disk. */
public final class StateBytes {

  private StateBytes() {}

  public static byte[] of(State state) {
    return state.encoded();
  }

  /** Reads the bytes of a state that has seen these writes. */
  public static State read(byte[] bytes, VersionVector seen) {
    return State.decode(bytes, seen);
  }
}
