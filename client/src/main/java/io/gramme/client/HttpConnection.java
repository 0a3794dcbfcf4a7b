package io.gramme.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.BasicHeader;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.io.CloseMode;

/**
 * A connection to a node, for one request at a time. It blocks the calling thread. Closing the
 * connection or interrupting the thread ends the wait.
 */
final class HttpConnection extends DefaultBHttpClientConnection {

  /** The metadata of a value have at max 64 KiB, in one header or in several. */
  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxLineLength(128 << 10).setMaxHeaderCount(4096).build();

  private static final List<String> TLS_VERSIONS = List.of("TLSv1.3", "TLSv1.2");

  private final Header host;
  private final SocketChannel channel;
  private final Runnable abort = this::abort;
  private Optional<SSLContext> encryptedBy = Optional.empty();
  private boolean hasCertificate;
  private boolean hasAnswered;
  private boolean isReusable;
  private long lastUse;

  /** Creates a connection that is not open yet. */
  HttpConnection(Endpoint node) throws IOException {
    super(LIMITS, null, null, null, null, RequestHeadWriter::new, null);
    host = new BasicHeader("Host", node.hostHeader());
    channel = SocketChannel.open();
    channel.socket().setTcpNoDelay(true);
    bind(channel.socket());
  }

  void connect(SocketAddress node, Duration timeout) throws IOException {
    channel.socket().connect(node, (int) Math.max(1, timeout.toMillis()));
  }

  /**
   * Encrypts the open connection. Fails if the certificate of the node is not trusted, or does not
   * contain the host of its address.
   */
  void encrypt(SSLContext context, Endpoint node) throws IOException {
    SSLSocket socket =
        (SSLSocket)
            context
                .getSocketFactory()
                .createSocket(channel.socket(), node.host(), node.port(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setProtocols(
        Stream.of(parameters.getProtocols()).filter(TLS_VERSIONS::contains).toArray(String[]::new));
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    bind(socket, channel.socket());
    encryptedBy = Optional.of(context);
    hasCertificate = socket.getSession().getLocalCertificates() != null;
  }

  /** Whether the node may not accept the client's certificate, because it has not responded yet. */
  boolean isUnconfirmed() {
    return hasCertificate && !hasAnswered;
  }

  /** Whether the connection is encrypted, and not by this context. */
  boolean isEncryptedByOtherThan(SSLContext context) {
    return encryptedBy.filter(mine -> mine != context).isPresent();
  }

  /** Whether the node has sent any part of a response to the last request. */
  boolean hasAnswered() {
    return hasAnswered;
  }

  /** Whether the connection can serve another request. */
  boolean isReusable() {
    return isReusable;
  }

  /** The time since the last response. */
  long idleNanos() {
    return System.nanoTime() - lastUse;
  }

  /** Closes the connection immediately and ends the wait of its thread. */
  void abort() {
    close(CloseMode.IMMEDIATE);
  }

  /** Calls {@link #abort}. */
  Runnable aborting() {
    return abort;
  }

  /** Whether the node has closed the connection or sent unexpected data since the last request. */
  boolean isClosedByNode() {
    try {
      channel.configureBlocking(false);
      int read = channel.read(ByteBuffer.allocate(1));
      channel.configureBlocking(true);
      return read != 0;
    } catch (IOException e) {
      return true;
    }
  }

  /**
   * Sends a request and reads the response.
   *
   * @param authorization the header of this name; empty for none
   */
  Response exchange(PreparedRequest prepared, Optional<String> authorization) throws IOException {
    hasAnswered = false;
    isReusable = false;
    try {
      ClassicHttpRequest request = request(prepared);
      if (authorization.isPresent()) request.addHeader("Authorization", authorization.get());
      sendRequestHeader(request);
      if (request.getEntity() != null) sendRequestEntity(request);
      flush();
      ClassicHttpResponse response = receiveResponseHeader();
      hasAnswered = true;
      while (response.getCode() < HttpStatus.SC_SUCCESS) response = receiveResponseHeader();
      byte[] body = PreparedRequest.NO_BODY;
      if (MessageSupport.canResponseHaveBody(prepared.method(), response)) {
        receiveResponseEntity(response);
        body = body(response.getEntity(), prepared.maxAnswerBytes());
      }
      // No request asks the node to close the connection, so only the response is relevant.
      isReusable = DefaultConnectionReuseStrategy.INSTANCE.keepAlive(null, response, null);
      lastUse = System.nanoTime();
      return new Response(response.getCode(), response, body);
    } catch (HttpException e) {
      throw new IOException("invalid HTTP/1.1 response: " + e.getMessage(), e);
    }
  }

  private ClassicHttpRequest request(PreparedRequest prepared) {
    // With this constructor, the library does not parse the path as a URI.
    BasicClassicHttpRequest request =
        new BasicClassicHttpRequest(prepared.method(), (HttpHost) null, prepared.path());
    request.addHeader(host);
    for (Header each : prepared.headers()) request.addHeader(each);
    if (prepared.identity().isPresent()) request.addHeader(prepared.identity().get().header());
    if (prepared.body().length > 0 || prepared.method().equals("PUT")) {
      request.addHeader("Content-Length", prepared.body().length);
      request.setEntity(new ByteArrayEntity(prepared.body(), null));
    }
    return request;
  }

  private static byte[] body(HttpEntity entity, int max) throws IOException {
    long length = entity.getContentLength();
    // Do not close the stream, because that would read the rest of the response.
    InputStream in = entity.getContent();
    if (length >= 0 && length <= max) {
      byte[] body = new byte[(int) length];
      in.readNBytes(body, 0, body.length);
      return body;
    }
    if (length < 0) {
      byte[] body = in.readNBytes(Math.max(max, max + 1));
      if (body.length <= max) return body;
    }
    throw new TooLargeException("a response exceeds the limit of " + max + " bytes");
  }
}
