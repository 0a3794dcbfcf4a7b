package io.gramme.cli.session;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.util.Timeout;

/**
 * A connection for one request at a time. Most commands send only one. The HTTP client of the JDK
 * serves them too, but loads the classes of TLS and HTTP/2, which takes longer than all other steps
 * together.
 */
final class NodeConnection extends DefaultBHttpClientConnection {

  /** The metadata of a value have at most 64 KiB, in one header or in several. */
  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxLineLength(128 << 10).setMaxHeaderCount(4096).build();

  /** Includes the TLS handshake. The first one of a process takes long on a busy machine. */
  private static final int CONNECT_MILLIS = 10_000;

  private final String address;

  /**
   * Opens a connection.
   *
   * @param address host and port
   * @param encryption the context for https; empty for http
   * @param timeout for the connection and its handshake, if it is below the usual one
   */
  NodeConnection(String address, Optional<SSLContext> encryption, Duration timeout)
      throws IOException {
    // Index terms are texts in any script.
    super(LIMITS, null, StandardCharsets.UTF_8.newEncoder());
    this.address = address;
    int colon = address.lastIndexOf(':');
    String host = address.substring(0, colon).replaceAll("[\\[\\]]", "");
    int port = Integer.parseInt(address.substring(colon + 1));
    Socket socket = new Socket();
    bind(socket);
    try {
      socket.setTcpNoDelay(true);
      int connectMillis = (int) Math.min(CONNECT_MILLIS, timeout.toMillis());
      socket.connect(new InetSocketAddress(host, port), connectMillis);
      socket.setSoTimeout(connectMillis);
      if (encryption.isPresent()) encrypt(encryption.get(), socket, host);
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Fails if the context does not trust the certificate of the server. */
  private void encrypt(SSLContext context, Socket socket, String host) throws IOException {
    SSLSocket encrypted =
        (SSLSocket) context.getSocketFactory().createSocket(socket, host, socket.getPort(), true);
    SSLParameters parameters = encrypted.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    encrypted.setSSLParameters(parameters);
    encrypted.startHandshake();
    bind(encrypted, socket);
  }

  /**
   * Sends the request and reads the whole response.
   *
   * @param timeout the longest pause of the response
   * @param staysOpen whether the connection stays open after a success, if the node permits that
   */
  ObjectResponse exchange(
      ObjectRequest request, Optional<Credentials> credentials, Duration timeout, boolean staysOpen)
      throws IOException {
    boolean isReusable = false;
    try {
      setSocketTimeout(Timeout.of(timeout));
      ClassicHttpRequest message = message(request);
      if (!staysOpen) message.addHeader("Connection", "close");
      credentials.ifPresent(each -> message.addHeader("Authorization", each.header()));
      sendRequestHeader(message);
      sendRequestEntity(message);
      flush();
      ClassicHttpResponse response = receiveResponseHeader();
      while (response.getCode() < HttpStatus.SC_SUCCESS) response = receiveResponseHeader();
      byte[] body = {};
      if (MessageSupport.canResponseHaveBody(request.method(), response)) {
        receiveResponseEntity(response);
        body = response.getEntity().getContent().readAllBytes();
      }
      Map<String, String> headers = new HashMap<>();
      for (Header each : response.getHeaders())
        ObjectResponse.addHeader(headers, each.getName(), each.getValue());
      isReusable =
          staysOpen
              && DefaultConnectionReuseStrategy.INSTANCE.keepAlive(
                  message, response, HttpCoreContext.create());
      return new ObjectResponse(response.getCode(), headers, body);
    } catch (HttpException e) {
      throw new IOException("invalid HTTP/1.1 response: " + e.getMessage(), e);
    } finally {
      if (!isReusable) close();
    }
  }

  /** A failure has no effect: the response is complete, or has failed for another reason. */
  @Override
  public void close() {
    try {
      super.close();
    } catch (IOException e) {
      // The node has closed the connection first.
    }
  }

  private ClassicHttpRequest message(ObjectRequest request) {
    ClassicHttpRequest message = new BasicClassicHttpRequest(request.method(), request.path());
    // The name of a network interface has a meaning only on this host.
    message.addHeader("Host", address.replaceFirst("%[^]]*", ""));
    request.headers().forEach(message::addHeader);
    if (request.body().length > 0 || request.method().equals("PUT")) {
      message.addHeader("Content-Length", request.body().length);
      message.setEntity(new ByteArrayEntity(request.body(), null));
    }
    return message;
  }
}
