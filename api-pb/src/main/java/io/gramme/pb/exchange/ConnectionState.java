package io.gramme.pb.exchange;

import com.google.protobuf.ByteString;
import io.gramme.api.access.Credentials;

/**
 * What the earlier requests of a connection have set.
 *
 * @param isEncrypted whether the client has started TLS
 * @param credentials those of the last login. They prove nothing: each request checks them again,
 *     because users, secrets and levels change while a connection is open
 * @param failedLogins the number of logins with wrong credentials
 * @param clientId has no effect
 */
public record ConnectionState(
    boolean isEncrypted, Credentials credentials, int failedLogins, ByteString clientId) {

  /** The state of a new connection. */
  public static final ConnectionState NEW =
      new ConnectionState(false, Credentials.NONE, 0, ByteString.copyFrom(new byte[4]));

  private static final int MAX_FAILED_LOGINS = 3;

  /** Drops the login and the client id, because anyone on the network could have sent them. */
  public ConnectionState encrypted() {
    return new ConnectionState(true, Credentials.NONE, failedLogins, NEW.clientId);
  }

  /** The state after a login. */
  public ConnectionState with(Credentials next) {
    return new ConnectionState(isEncrypted, next, failedLogins, clientId);
  }

  /** The state after a login with wrong credentials. The earlier user is logged out. */
  public ConnectionState afterFailedLogin() {
    return new ConnectionState(isEncrypted, Credentials.NONE, failedLogins + 1, clientId);
  }

  /** Copies the id, so that the connection does not hold the memory of a frame. */
  public ConnectionState withClientId(ByteString id) {
    return new ConnectionState(
        isEncrypted, credentials, failedLogins, ByteString.copyFrom(id.toByteArray()));
  }

  /** Whether the connection closes after its response. */
  public boolean isEnded() {
    return failedLogins >= MAX_FAILED_LOGINS;
  }
}
