package io.gramme.bench.http;

import java.net.InetSocketAddress;

/**
 * The address of a port of a node, by default that of HTTP.
 *
 * @param host a name or an address
 * @param port 1 to 65535
 */
public record Node(String host, int port) {

  public Node {
    if (host.isBlank()) throw new IllegalArgumentException("the host of a node is missing");
    if (port < 1 || port > 65535) throw new IllegalArgumentException("port out of range: " + port);
  }

  /**
   * Parses {@code host:port}.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static Node parse(String text) {
    int colon = text.lastIndexOf(':');
    try {
      if (colon > 0) {
        return new Node(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
      }
    } catch (NumberFormatException e) {
      // The exception below names the whole text.
    }
    throw new IllegalArgumentException("not host:port: " + text);
  }

  /** The socket address, with the host resolved. */
  public InetSocketAddress address() {
    return new InetSocketAddress(host, port);
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
