package io.gramme.redis.session;

import io.gramme.api.access.Caller;
import io.gramme.api.access.Credentials;
import io.gramme.api.access.Requester;
import io.gramme.core.model.Blob;
import io.gramme.redis.keys.Block;
import io.gramme.redis.resp.Version;
import java.net.InetAddress;
import java.util.Optional;

/**
 * What the earlier commands of a connection have set. A command that changes it either does so at
 * its start, or runs alone, so one thread at a time uses it.
 */
public final class Session {

  private static final int MAX_FAILED_LOGINS = 3;

  final long id;
  Version version = Version.RESP2;
  int database;
  Optional<Blob> name = Optional.empty();

  /** They prove nothing: each command checks them again, because users and secrets change. */
  volatile Credentials credentials = Credentials.NONE;

  int failedLogins;
  boolean hasQuit;

  /** The commands since {@code MULTI}. */
  Optional<Block> block = Optional.empty();

  /** Whether a command of the block was rejected. */
  boolean isBlockFailed;

  /** The sender of the last checked command. Limits count by its user. */
  volatile Caller caller = Caller.NAMELESS;

  /**
   * @param id the number of the connection in its process
   */
  public Session(long id) {
    this.id = id;
  }

  public Credentials credentials() {
    return credentials;
  }

  public Version version() {
    return version;
  }

  /** The client toward whose part of the limits the connection counts. */
  public Requester requester(InetAddress address) {
    return new Requester.OfAddress(address).identifiedAs(caller);
  }

  /** Whether the connection closes after its replies. */
  public boolean isEnded() {
    return hasQuit || failedLogins >= MAX_FAILED_LOGINS;
  }

  /** The memory of the commands that wait for {@code EXEC}. */
  public long blockBytes() {
    return block.isPresent() ? block.get().bytes() : 0;
  }

  /** Drops the commands of an open block, whose {@code EXEC} then fails. */
  public void failBlock() {
    isBlockFailed = block.isPresent();
    block = block.map(failed -> new Block());
  }

  void endBlock() {
    block = Optional.empty();
    isBlockFailed = false;
  }

  void logIn(Credentials next) {
    credentials = next;
    caller = Caller.NAMELESS;
  }

  void reset() {
    endBlock();
    logIn(Credentials.NONE);
    version = Version.RESP2;
    database = 0;
    name = Optional.empty();
  }
}
