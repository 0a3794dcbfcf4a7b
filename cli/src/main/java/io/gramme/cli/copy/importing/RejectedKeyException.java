package io.gramme.cli.copy.importing;

/** One key cannot be copied. The import records the reason, and continues. */
public final class RejectedKeyException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public RejectedKeyException(String reason) {
    super(reason, null, false, false);
  }
}
