package io.gramme.client;

import org.apache.hc.core5.http.HttpStatus;

/**
 * The user has no permission for the request: grant it. The message names it. The request has
 * changed nothing.
 */
public final class MissingPermissionException extends RefusedRequestException {

  private static final long serialVersionUID = 1;

  MissingPermissionException(String reason) {
    super(HttpStatus.SC_FORBIDDEN, reason);
  }
}
