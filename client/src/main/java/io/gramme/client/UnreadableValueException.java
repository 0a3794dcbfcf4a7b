package io.gramme.client;

/**
 * The bucket's codec cannot encode the value, or cannot decode the stored bytes. It does not match
 * the bucket. Or the bucket type has another datatype than the one that the program reads. Nothing
 * was written.
 */
public final class UnreadableValueException extends GrammeException {

  private static final long serialVersionUID = 1;

  UnreadableValueException(String reason) {
    super(reason);
  }

  UnreadableValueException(String reason, Throwable cause) {
    super(reason + ": " + cause.getMessage(), cause);
  }
}
