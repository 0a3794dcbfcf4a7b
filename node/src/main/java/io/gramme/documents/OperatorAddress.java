package io.gramme.documents;

import java.util.Map;
import java.util.Optional;

/**
 * The operator port of another node, as the node returns it. No ring state contains it, because
 * earlier versions reject unknown fields there.
 */
public final class OperatorAddress {

  /** The field of {@code GET /internal/self}; earlier versions have none. */
  public static final String FIELD = "operator_port";

  private OperatorAddress() {}

  /**
   * The address for {@code /admin} and {@code /internal}; empty if it is the same.
   *
   * @param hostPort at which the node responded
   * @param self the response to {@code GET /internal/self}
   */
  public static Optional<String> of(String hostPort, Map<String, ?> self) {
    int port = self.get(FIELD) instanceof Number number ? number.intValue() : 0;
    String address = hostPort.substring(0, hostPort.lastIndexOf(':') + 1) + port;
    return port == 0 || address.equals(hostPort) ? Optional.empty() : Optional.of(address);
  }
}
