package io.gramme.client;

import org.apache.hc.core5.http.HttpStatus;

/**
 * The ring cannot prove that it has all changes after a cursor, for example because the cursor is
 * older than the retention. Resynchronize with a list of all keys, as {@link Bucket#follow} does.
 */
public final class MissingChangesException extends RefusedRequestException {

  private static final long serialVersionUID = 1;

  MissingChangesException(String reason) {
    super(HttpStatus.SC_GONE, reason);
  }
}
