package io.gramme.cli.doctor;

import io.gramme.core.model.Host;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * Connects to a port of this node. It sends nothing, because a protected node would count that as a
 * rejected request.
 *
 * @param host the address at which the node listens
 */
record PortProbe(Host host, int port) {

  private static final int TIMEOUT_MILLIS = 2_000;

  Diagnosis diagnose(String check, String repair) {
    String address = host.inUrl() + ":" + port;
    try (Socket socket = new Socket()) {
      InetAddress target =
          host.isWildcard() ? InetAddress.getLoopbackAddress() : InetAddress.getByName(host.text());
      socket.connect(new InetSocketAddress(target, port), TIMEOUT_MILLIS);
      return Diagnosis.good(check, address + " accepts connections");
    } catch (IOException e) {
      return new Diagnosis(check, address + " accepts no connection: " + e.getMessage(), repair);
    }
  }
}
