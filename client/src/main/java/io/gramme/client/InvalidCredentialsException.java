package io.gramme.client;

import org.apache.hc.core5.http.HttpStatus;

/**
 * The server does not accept the user, the secret or the certificate of the client, or the client
 * has none: set {@link Credentials}. The request has changed nothing.
 */
public final class InvalidCredentialsException extends RefusedRequestException {

  private static final long serialVersionUID = 1;

  InvalidCredentialsException(String reason) {
    super(HttpStatus.SC_UNAUTHORIZED, reason);
  }
}
