package io.gramme.cluster.liveness;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;

/**
 * Checks whether a process listens at an address. The system accepts connections for a slow one.
 */
public final class PortCheck {

  private static final int TIMEOUT_MILLIS = 1_000;

  private PortCheck() {}

  /**
   * Whether the machine responds that no process listens. It blocks for at most a second. A machine
   * that does not respond refuses nothing.
   *
   * @param hostAndPort for example {@code 10.0.0.7:8098} or {@code [::1]:8098}
   */
  public static boolean isRefused(String hostAndPort) {
    URI address = URI.create("http://" + hostAndPort);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), TIMEOUT_MILLIS);
      return false;
    } catch (ConnectException e) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
