package io.gramme.api.connection;

import io.gramme.api.access.Credentials;

/**
 * What a protocol keeps for one client. It outlasts an actor system; one stream at a time uses it.
 */
public interface ClientState {

  /** Those of the last login. */
  Credentials credentials();

  /** Whether the client has requested TLS. */
  boolean wantsTls();

  /** Whether some received bytes are not consumed. */
  boolean hasBytes();

  /** The memory of those bytes, and of an incomplete request. */
  long heldBytes();

  /** The bytes that the client has announced and not sent. */
  long missingBytes();

  /** Whether its requests still run after it has closed the connection without their responses. */
  default boolean mayIgnoreResponses() {
    return false;
  }
}
