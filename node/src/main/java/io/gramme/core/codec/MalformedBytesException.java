package io.gramme.core.codec;

/** Bytes have an invalid format. The cause is a damaged disk, a faulty peer or a forged context. */
public final class MalformedBytesException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public MalformedBytesException(String message) {
    super(message);
  }
}
