package io.gramme.simulation.consensus;

/** The store has broken a promise. */
final class ViolationException extends RuntimeException {

  private static final long serialVersionUID = 1;

  ViolationException(String what) {
    super(what, null, false, false);
  }
}
