package io.gramme.config;

import com.typesafe.config.Config;
import io.gramme.core.model.Host;

/**
 * The settings of the Protocol Buffers port: {@code gramme.pb} in the configuration.
 *
 * @param host the address of the port
 * @param port the port; 0 for none
 * @param isPortRequired whether the operator has set the port, so that the node needs it to start
 * @param maxConnections the maximum number of connections, idle ones included
 */
public record PbSettings(Host host, int port, boolean isPortRequired, int maxConnections) {

  /** Riak's port. */
  public static final int DEFAULT_PORT = 8087;

  /**
   * Reads the settings. The default host is that of the HTTP port for clients, and never that of
   * the operator port, so that an upgrade opens no other address to clients.
   *
   * @param root the whole configuration
   * @throws SettingRefusedException if a setting is invalid; the message names it
   */
  public static PbSettings from(Config root) {
    ConfigReader gramme = new ConfigReader(root, "gramme");
    boolean isAuto = gramme.isAuto("pb.port");
    int port = isAuto ? DEFAULT_PORT : gramme.within("pb.port", 0, ConfigReader.MAX_PORT);
    return new PbSettings(
        gramme.host(gramme.text("pb.host").isEmpty() ? "http.host" : "pb.host"),
        port,
        !isAuto && port > 0,
        gramme.positive("pb.max-connections"));
  }

  /** Whether the node tries to open the port. */
  public boolean isOpen() {
    return port > 0;
  }

  /** The address of the port, with the names of its settings. */
  public ListeningAddress address() {
    return new ListeningAddress(host, port, "gramme.pb.host, gramme.pb.port");
  }
}
