package io.gramme.soak;

/** The reason why a run cannot continue, such as a ring that does not heal. */
final class RunFailedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  RunFailedException(String reason) {
    super(reason);
  }
}
