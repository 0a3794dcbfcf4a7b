package io.gramme.cli.copy.mirror;

/**
 * The mirror ends with the exit code 1, because only an operator can decide how it continues. It
 * retries after any other failure.
 */
final class CannotContinueException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  CannotContinueException(String sentences) {
    super(sentences);
  }

  /** The target may differ from the source in keys that no feed will name. */
  static CannotContinueException needsResync(String sentences) {
    return new CannotContinueException(
        sentences
            + " If the source has the data that you want, run the mirror with --verify to see what"
            + " would change, and then with --once --resync.");
  }
}
