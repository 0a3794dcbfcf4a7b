package io.gramme.redis.connection;

import io.gramme.api.access.Credentials;
import io.gramme.api.connection.Acceptor;
import io.gramme.api.connection.ClientState;
import io.gramme.config.RedisSettings;
import io.gramme.core.model.Blob;
import io.gramme.redis.resp.CommandReader;
import io.gramme.redis.resp.Reply;
import io.gramme.redis.resp.Version;
import io.gramme.redis.session.Session;
import java.util.concurrent.atomic.AtomicLong;

/** The unread commands of a client, and what its earlier ones have set. */
public final class RedisClient implements ClientState {

  final CommandReader commands = new CommandReader();
  final Session session;

  /** Whether a byte has arrived. The first one shows whether the client uses TLS. */
  boolean hasBegun;

  boolean wantsTls;

  private RedisClient(Session session) {
    this.session = session;
  }

  /** The protocol of a port, which numbers its connections. */
  public static Acceptor.Protocol<RedisClient> protocol(RedisSettings.Order order) {
    AtomicLong ids = new AtomicLong();
    return new Acceptor.Protocol<>(
        "redis",
        () -> new RedisClient(new Session(ids.incrementAndGet(), order)),
        Blob.wrap(Version.RESP2.encode(Reply.error("max number of clients reached"))));
  }

  @Override
  public Credentials credentials() {
    return session.credentials();
  }

  @Override
  public boolean wantsTls() {
    return wantsTls;
  }

  @Override
  public boolean hasBytes() {
    return commands.hasBytes();
  }

  @Override
  public long heldBytes() {
    return commands.heldBytes();
  }

  @Override
  public long missingBytes() {
    return commands.missingBytes();
  }

  @Override
  public boolean mayIgnoreResponses() {
    return true;
  }
}
