package io.gramme.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * Sends HTTP/1.1 requests on the calling thread. Each request has its own connection until its
 * response is read completely. The connection then serves the next request.
 *
 * <p>A node without {@code https://} in its address can reject plain HTTP. The transport then uses
 * TLS for this node, until a handshake fails: it may have lost its certificate.
 */
final class HttpTransport implements Transport, AutoCloseable {

  private static final Duration CLOSE_EXPIRED_EVERY =
      Duration.ofNanos(IdleConnections.MAX_IDLE_NANOS / 2);

  /** The status of a plain request to a node that requires https. It has not performed it. */
  private static final int UPGRADE_REQUIRED = 426;

  private final Duration connectTimeout;
  private final Tls tls;
  private final Credentials credentials;
  private final ClientThreads threads;
  private final HostNames names;
  private final IdleConnections idle = new IdleConnections();
  private final Deadlines deadlines;

  /** The nodes without {@code https://} that require it. */
  private final Set<Endpoint> requiringHttps = ConcurrentHashMap.newKeySet();

  private volatile boolean isClosed;

  HttpTransport(ClientSettings settings, ClientThreads threads, Deadlines deadlines) {
    this.connectTimeout = settings.timeouts().connect();
    this.tls = settings.tls();
    this.credentials = settings.credentials();
    this.threads = threads;
    this.names = new HostNames(InetAddress::getAllByName, threads.helpers());
    this.deadlines = deadlines;
    closeExpired();
  }

  private void closeExpired() {
    idle.closeExpired();
    threads.after(CLOSE_EXPIRED_EVERY, this::closeExpired);
  }

  @Override
  public Response send(Endpoint node, PreparedRequest prepared, Deadline deadline)
      throws IOException {
    deadlines.add(deadline);
    try {
      if (isClosed) throw new ClosedClientException();
      if (!requiringHttps.isEmpty() && requiringHttps.contains(node))
        return sendOverHttps(node, prepared, deadline);
      Response response = sendTo(node, prepared, deadline);
      return response.status() == UPGRADE_REQUIRED && !node.isHttps()
          ? sendOverHttps(node, prepared, deadline)
          : response;
    } finally {
      deadlines.remove(deadline);
    }
  }

  private Response sendOverHttps(Endpoint node, PreparedRequest prepared, Deadline deadline)
      throws IOException {
    requiringHttps.add(node);
    try {
      return sendTo(node.overHttps(), prepared, deadline);
    } catch (NotSentException e) {
      if (e.getCause() instanceof SSLException) requiringHttps.remove(node);
      throw e;
    }
  }

  private Response sendTo(Endpoint node, PreparedRequest prepared, Deadline deadline)
      throws IOException {
    Optional<HttpConnection> reused = idle.take(node, prepared.needsOpenConnection());
    if (reused.isEmpty()) return exchangeFirst(node, prepared, deadline);
    return exchangeAgain(node, prepared, reused.get(), deadline);
  }

  /** Uses a new connection. */
  private Response exchangeFirst(Endpoint node, PreparedRequest prepared, Deadline deadline)
      throws IOException {
    HttpConnection connection = connect(node, deadline);
    try {
      return exchange(node, prepared, connection, deadline);
    } catch (SSLHandshakeException e) {
      // With TLS 1.3, a node can reject the client's certificate after the client has sent the
      // request, but before it reads the request.
      throw new NotSentException(HandshakeFailure.explained(node, e));
    } catch (IOException e) {
      if (!connection.isUnconfirmed() || deadline.hasPassed()) throw e;
      throw HandshakeFailure.explained(node, e);
    }
  }

  private HttpConnection connect(Endpoint node, Deadline deadline) throws NotSentException {
    long begun = System.nanoTime();
    IOException failure = new ConnectException("no address");
    try {
      Optional<SSLContext> context = node.isHttps() ? Optional.of(tls.context()) : Optional.empty();
      InetAddress[] addresses = names.addresses(node.host(), connectTimeout, deadline);
      for (int i = 0; i < addresses.length; i++) {
        Duration left = connectTimeout.minusNanos(System.nanoTime() - begun);
        HttpConnection connection = new HttpConnection(node);
        try {
          use(connection, deadline);
          connection.connect(
              new InetSocketAddress(addresses[i], node.port()),
              left.dividedBy(addresses.length - i));
          if (context.isPresent())
            encrypt(
                connection,
                context.get(),
                node,
                connectTimeout.minusNanos(System.nanoTime() - begun));
          return connection;
        } catch (IOException e) {
          connection.abort();
          failure = e;
        }
      }
    } catch (IOException e) {
      failure = e;
    }
    throw new NotSentException(
        deadline.hasPassed() ? new SocketTimeoutException("no connection in time") : failure);
  }

  private void encrypt(
      HttpConnection connection, SSLContext context, Endpoint node, Duration timeout)
      throws IOException {
    Deadline handshake = Deadline.in(timeout);
    handshake.covers(connection.aborting());
    deadlines.add(handshake);
    try {
      connection.encrypt(context, node);
    } catch (IOException e) {
      if (!handshake.hasPassed()) throw HandshakeFailure.explained(node, e);
    } finally {
      deadlines.remove(handshake);
    }
    if (!handshake.release()) throw new SocketTimeoutException("no TLS handshake in time");
  }

  /** Uses an idle connection, which the node may have closed. */
  private Response exchangeAgain(
      Endpoint node, PreparedRequest prepared, HttpConnection connection, Deadline deadline)
      throws IOException {
    use(connection, deadline);
    try {
      return exchange(node, prepared, connection, deadline);
    } catch (ClosedByInterruptException e) {
      throw e;
    } catch (IOException e) {
      if (!prepared.isRepeatable() || connection.hasAnswered() || deadline.hasPassed()) throw e;
      return repeat(node, prepared, deadline);
    }
  }

  private Response repeat(Endpoint node, PreparedRequest prepared, Deadline deadline)
      throws IOException {
    idle.closeStale(node);
    try {
      return exchangeFirst(node, prepared.repeated(), deadline).repeated();
    } catch (NotSentException e) {
      throw new IOException("the connection ended, and a new one failed", e);
    }
  }

  private static void use(HttpConnection connection, Deadline deadline) throws NotSentException {
    if (deadline.covers(connection.aborting())) return;
    connection.abort();
    throw new NotSentException(new SocketTimeoutException("no time was left to send the request"));
  }

  private Response exchange(
      Endpoint node, PreparedRequest prepared, HttpConnection connection, Deadline deadline)
      throws IOException {
    boolean isReusable = false;
    try {
      Response response = connection.exchange(prepared, credentials.authorization(node));
      isReusable = connection.isReusable() && !isOutdated(node, connection);
      return response;
    } catch (IOException e) {
      if (deadline.hasPassed()) throw new SocketTimeoutException("no response in time");
      throw e;
    } finally {
      // Release the deadline first. Otherwise it could close the connection of another request.
      isReusable &= deadline.release();
      if (isReusable) addIdle(node, connection);
      else connection.abort();
    }
  }

  /** Whether the trusted CAs or the client's certificate changed after the connection began. */
  private boolean isOutdated(Endpoint node, HttpConnection connection) {
    try {
      return node.isHttps() && connection.isEncryptedByOtherThan(tls.context());
    } catch (IOException | RuntimeException e) {
      return true;
    }
  }

  private void addIdle(Endpoint node, HttpConnection connection) {
    idle.add(node, connection);
    if (isClosed) idle.close();
  }

  /** Closes all connections. Requests in flight fail. */
  @Override
  public void close() {
    isClosed = true;
    deadlines.passAll();
    idle.close();
  }
}
