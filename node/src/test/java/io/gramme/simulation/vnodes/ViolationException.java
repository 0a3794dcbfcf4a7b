package io.gramme.simulation.vnodes;

import java.util.List;
import java.util.Optional;

/** The store has broken a promise. */
final class ViolationException extends RuntimeException {

  private static final long serialVersionUID = 1;

  ViolationException(String what) {
    super(what, null, false, false);
  }

  /** Plays a history, and returns the violation or the exception that ends it. */
  static Optional<String> of(Runnable history) {
    try {
      history.run();
      return Optional.empty();
    } catch (ViolationException e) {
      return Optional.of(e.getMessage());
    } catch (RuntimeException e) {
      return Optional.of(e + " at " + List.of(e.getStackTrace()));
    }
  }
}
