package io.gramme.client;

/**
 * Another client has changed a key since the read. The operation has changed nothing: read the key
 * again.
 */
public final class ConflictException extends GrammeException {

  private static final long serialVersionUID = 1;

  ConflictException(String reason) {
    super(reason + "; the operation had no effect");
  }
}
