package io.gramme.bench.load;

import io.gramme.bench.http.Node;
import io.gramme.bench.http.NodeConsole;
import io.gramme.bench.http.OperationFailedException;
import io.gramme.bench.options.Protocol;
import io.gramme.bench.options.RedisPorts;
import io.gramme.bench.process.ProcessFigures;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;

/**
 * A node under load.
 *
 * @param node its HTTP address
 * @param pid the id of its process on this machine; 0 if unknown
 * @param access for a node with https and users; empty for one without
 */
record LoadedNode(Node node, long pid, Optional<SecureAccess> access) {

  private static final int CONNECT_MILLIS = 5_000;
  private static final int READ_MILLIS = 30_000;

  /** A quiet node uses at most a tenth of a core. The wait for that ends after 30 s. */
  private static final long QUIET_MICROS = 40_000;

  private static final long CHECK_MILLIS = 400;
  private static final int MAX_CHECKS = 75;

  /**
   * Parses {@code host:port} or {@code host:port@pid}, for a node without https.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  static LoadedNode parse(String text) {
    int at = text.lastIndexOf('@');
    if (at < 0) return new LoadedNode(Node.parse(text), 0, Optional.empty());
    try {
      return new LoadedNode(
          Node.parse(text.substring(0, at)),
          Long.parseLong(text.substring(at + 1)),
          Optional.empty());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("invalid node, expected host:port@pid: " + text, e);
    }
  }

  /** The CPU time of the processes of some nodes so far. */
  static long cpuMicros(List<LoadedNode> nodes) {
    return nodes.stream().mapToLong(node -> ProcessFigures.of(node.pid()).cpuMicros()).sum();
  }

  /**
   * Waits until some nodes have ended what a load has left, such as compactions and compilations.
   * On one machine, that work would slow the next measurement. Nodes without a pid count as quiet.
   */
  static void awaitQuiet(List<LoadedNode> nodes) throws InterruptedException {
    long before = cpuMicros(nodes);
    for (int check = 0; check < MAX_CHECKS && before > 0; check++) {
      Thread.sleep(CHECK_MILLIS);
      long now = cpuMicros(nodes);
      if (now - before <= QUIET_MICROS * nodes.size()) return;
      before = now;
    }
  }

  /** The same node, with https and a user. */
  LoadedNode with(SecureAccess secure) {
    return new LoadedNode(node, pid, Optional.of(secure));
  }

  /** Opens a connection for one request to a path. */
  HttpURLConnection open(String path) throws IOException {
    String scheme = access.isPresent() ? "https://" : "http://";
    // Unlike the new HTTP client of the JDK, the old one leaves no thread behind.
    var http = (HttpURLConnection) URI.create(scheme + node + path).toURL().openConnection();
    http.setReadTimeout(READ_MILLIS);
    if (http instanceof HttpsURLConnection https) {
      https.setSSLSocketFactory(access.orElseThrow().tls().getSocketFactory());
      https.setHostnameVerifier((host, session) -> true);
      https.setRequestProperty("Authorization", access.orElseThrow().authorization());
    }
    return http;
  }

  /** The requests of an operator to this node. */
  NodeConsole console() {
    return access
        .map(secure -> new NodeConsole(node, secure.tls(), secure.authorization()))
        .orElseGet(() -> new NodeConsole(node));
  }

  /** Whether the port accepts connections. */
  boolean answers() {
    try (Socket socket = new Socket()) {
      socket.connect(node.address(), CONNECT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * The socket address for a protocol.
   *
   * @throws IOException if the node has no such port
   */
  InetSocketAddress address(Protocol protocol) throws IOException {
    if (protocol == Protocol.HTTP || protocol.isOfOtherStore()) return node.address();
    if (access.isPresent())
      throw new IllegalArgumentException(
          "the protocol "
              + protocol.name().toLowerCase(Locale.ROOT)
              + " needs a cluster without certificates");
    if (protocol == Protocol.REDIS) return RedisPorts.of(node).address();
    try {
      return console().protocolBuffersPort().address();
    } catch (OperationFailedException e) {
      throw new IOException(e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }
}
