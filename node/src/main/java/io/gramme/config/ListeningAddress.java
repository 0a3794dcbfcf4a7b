package io.gramme.config;

import com.typesafe.config.Config;
import io.gramme.core.model.Host;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/**
 * An address at which this process must listen.
 *
 * @param host a host name or address of this machine
 * @param port the port; 0 for any free one
 * @param settings the names of the settings with host and port, for an error text
 */
public record ListeningAddress(Host host, int port, String settings) {

  private static final String BIND_HOST = "pekko.remote.artery.bind.hostname";

  /**
   * Requires that this process can listen at the address of its actors.
   *
   * @param port 0 to check the host only
   * @throws SettingRefusedException if it cannot
   */
  public static void requireTransport(Config config, int port) {
    MemberConfigReader reader = new MemberConfigReader(new ConfigReader(config, "gramme"));
    String other = config.hasPath(BIND_HOST) ? config.getString(BIND_HOST) : "";
    if (!other.isEmpty() || reader.findsArteryHost()) return;
    new ListeningAddress(
            new Host(reader.arteryHost()), port, "gramme.artery.host, gramme.artery.base-port")
        .requireFree();
  }

  /**
   * Requires that this process can listen here.
   *
   * @throws SettingRefusedException if it cannot
   */
  public void requireFree() {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(host.text(), port));
    } catch (IOException e) {
      throw refused(e);
    }
  }

  /** The error for a failure to listen here. */
  public SettingRefusedException refused(IOException cause) {
    return new SettingRefusedException(
        "The node cannot listen at "
            + host.inUrl()
            + (port == 0 ? "" : ":" + port)
            + " ("
            + settings
            + "): "
            + cause.getMessage());
  }
}
