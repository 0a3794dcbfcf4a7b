package io.gramme.bench.options;

/** A run cannot start. The program prints the message, and exits with 2. */
public final class CannotStartException extends Exception {

  private static final long serialVersionUID = 1L;

  public CannotStartException(String message) {
    super(message);
  }
}
