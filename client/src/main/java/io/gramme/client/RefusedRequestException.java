package io.gramme.client;

import org.apache.hc.core5.http.HttpStatus;

/**
 * The server rejects the request, and a retry will not help: change the request. It has changed
 * nothing.
 */
public sealed class RefusedRequestException extends GrammeException
    permits InvalidCredentialsException, MissingChangesException, MissingPermissionException {

  private static final long serialVersionUID = 1;

  private final int status;

  RefusedRequestException(int status, String reason) {
    super("the server rejects the request with " + status + ": " + reason);
    this.status = status;
  }

  /** The client itself rejects a request that does not fit the bucket type. */
  RefusedRequestException(String reason) {
    super(reason);
    this.status = HttpStatus.SC_BAD_REQUEST;
  }

  /** The HTTP status, 300 to 499. */
  public int status() {
    return status;
  }
}
