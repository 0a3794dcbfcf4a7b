package io.gramme.redis;

import io.gramme.api.connection.Acceptor;
import io.gramme.api.limits.SharedLimit;
import io.gramme.api.socket.OpenFiles;
import io.gramme.config.RedisSettings;
import io.gramme.redis.connection.RedisClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * The Redis port of a process. It stays open while its node restarts the actor system, and the next
 * server takes it over with its connections. Thread-safe.
 */
public final class RedisPort {

  private final RedisSettings settings;
  private volatile Optional<Acceptor<RedisClient>> acceptor = Optional.empty();

  public RedisPort(RedisSettings settings) {
    this.settings = settings;
  }

  /** The settings of the port. */
  public RedisSettings settings() {
    return settings;
  }

  /** The number of open connections. */
  public int connections() {
    return acceptor.map(Acceptor::connections).orElse(0);
  }

  /**
   * Listens at the first call.
   *
   * @return empty if the process has no port
   * @throws io.gramme.config.SettingRefusedException if the port is not free
   */
  synchronized Optional<Acceptor<RedisClient>> open(OpenFiles files) {
    if (acceptor.isPresent() || !settings.isOpen()) return acceptor;
    SharedLimit places =
        new SharedLimit(files.connections(settings.maxConnections()), files.marginPerPort());
    try {
      var address = new InetSocketAddress(settings.host().text(), settings.port());
      acceptor =
          Optional.of(Acceptor.open(address, places, RedisClient.protocol(settings.order())));
    } catch (IOException e) {
      throw settings.address().refused(e);
    }
    return acceptor;
  }
}
