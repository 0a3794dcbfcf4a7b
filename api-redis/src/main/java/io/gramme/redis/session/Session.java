package io.gramme.redis.session;

import io.gramme.api.access.Caller;
import io.gramme.api.access.Credentials;
import io.gramme.api.access.Requester;
import io.gramme.config.RedisSettings;
import io.gramme.core.model.Blob;
import io.gramme.redis.keys.Block;
import io.gramme.redis.keys.Failures;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.resp.Version;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;

/**
 * What the earlier commands of a connection have set. A command that changes it either does so at
 * its start, or runs alone, so one thread at a time uses it.
 */
public final class Session {

  private static final int MAX_FAILED_LOGINS = 3;

  /** The commands on which the meaning of later ones, or of their replies, depends. */
  private static final Set<String> SETTING =
      Set.of("select", "multi", "discard", "reset", "auth", "hello", "quit", "client reply");

  final long id;
  final RedisSettings.Order order;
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

  /**
   * Whether the next block lacks its condition. Some libraries ignore the reply of {@code WATCH}.
   */
  boolean isWatchRefused;

  /** The sender of the last checked command. Limits count by its user. */
  volatile Caller caller = Caller.Unknown.NAMELESS;

  /**
   * @param id the number of the connection in its process
   */
  public Session(long id, RedisSettings.Order order) {
    this.order = order;
    this.id = id;
  }

  public Credentials credentials() {
    return credentials;
  }

  public RedisSettings.Order order() {
    return order;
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

  /**
   * A command has not run. Later ones may be on their way, so the connection ends if they would
   * mean something else than in Redis.
   */
  void onRejected(String command, Reply error) {
    if (command.equals("exec") && block.isPresent()) endBlock();
    else failBlock();
    isWatchRefused |= command.equals("watch");
    hasQuit |=
        SETTING.contains(command) && (error.refusal().isPresent() || Failures.isUnavailable(error));
  }

  void endBlock() {
    isWatchRefused = false;
    block = Optional.empty();
    isBlockFailed = false;
  }

  void logIn(Credentials next) {
    credentials = next;
    caller = Caller.Unknown.NAMELESS;
  }

  void reset() {
    endBlock();
    logIn(Credentials.NONE);
    version = Version.RESP2;
    database = 0;
    name = Optional.empty();
  }
}
