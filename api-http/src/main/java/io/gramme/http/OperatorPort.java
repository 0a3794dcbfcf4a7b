package io.gramme.http;

import io.gramme.config.ConfigReader;
import io.gramme.core.model.Host;

/**
 * The port for operators and peers: {@code gramme.operators} in the configuration.
 *
 * @param host the address of the port
 * @param port the port; 0 if the client port has all routes
 */
public record OperatorPort(Host host, int port) {

  /**
   * Reads the settings. The default host is that of {@code gramme.http}.
   *
   * @param gramme the block {@code gramme}
   */
  static OperatorPort from(ConfigReader gramme) {
    boolean hasHost = !gramme.text("operators.host").isEmpty();
    return new OperatorPort(
        gramme.host(hasHost ? "operators.host" : "http.host"),
        gramme.within("operators.port", 0, ConfigReader.MAX_PORT));
  }

  /** Whether operators have a separate port. */
  public boolean isOpen() {
    return port > 0;
  }
}
