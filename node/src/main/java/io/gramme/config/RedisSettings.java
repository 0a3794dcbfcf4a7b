package io.gramme.config;

import com.typesafe.config.Config;
import io.gramme.core.model.Host;

/**
 * The settings of the Redis port: {@code gramme.redis} in the configuration.
 *
 * @param host the address of the port
 * @param port the port; 0 for none
 * @param maxConnections the maximum number of connections, idle ones included
 */
public record RedisSettings(Host host, int port, int maxConnections, Order order) {
  /** Which commands of a connection for different keys keep their order. */
  public enum Order {
    /** Those that a lock needs to protect its value. */
    LOCKS,
    FULL,
    /** None: only the commands for one key do. */
    KEY
  }

  /**
   * Reads the settings. The default host is that of the HTTP port for clients. The port of the
   * option {@code --redis} applies only if the settings have none.
   *
   * @param root the whole configuration
   * @throws SettingRefusedException if a setting is invalid; the message names it
   */
  public static RedisSettings from(Config root) {
    ConfigReader gramme = new ConfigReader(root, "gramme");
    int port = gramme.within("redis.port", 0, ConfigReader.MAX_PORT);
    return new RedisSettings(
        gramme.host(gramme.text("redis.host").isEmpty() ? "http.host" : "redis.host"),
        port > 0 ? port : gramme.within("launcher.redis-port", 0, ConfigReader.MAX_PORT),
        gramme.positive("redis.max-connections"),
        gramme.choice("redis.order", Order.class));
  }

  /** Whether the node opens the port. */
  public boolean isOpen() {
    return port > 0;
  }

  /** The address of the port, with the names of its settings. */
  public ListeningAddress address() {
    return new ListeningAddress(host, port, "gramme.redis.host, gramme.redis.port");
  }
}
