package io.gramme.http;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * A connection that sends requests without changes. In a request head, a line feed represents CR
 * LF, and each char is one byte.
 */
public final class RawConnection implements AutoCloseable {

  private static final int ANSWER_WITHIN_MS = 10_000;

  private final Socket socket;
  private final InputStream in;

  public RawConnection(int port) {
    this(() -> new Socket(InetAddress.getLoopbackAddress(), port));
  }

  RawConnection(int port, String from) {
    this(() -> new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.getByName(from), 0));
  }

  private RawConnection(SocketSource source) {
    try {
      socket = source.open();
      socket.setSoTimeout(ANSWER_WITHIN_MS);
      in = new BufferedInputStream(socket.getInputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private interface SocketSource {
    Socket open() throws IOException;
  }

  /** Opens a connection with TLS. */
  static RawConnection encrypted(int port, SSLContext client) {
    return encrypted(port, client, "TLSv1.3");
  }

  static RawConnection encrypted(int port, SSLContext client, String version) {
    return new RawConnection(() -> {
      SSLSocket socket =
          (SSLSocket)
              client.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
      socket.setEnabledProtocols(new String[] {version});
      socket.startHandshake();
      return socket;
    });
  }

  /**
   * Sends a request and reads its response. {@code Host} and, if there is a body, {@code
   * Content-Length} are added.
   *
   * @param request the head, an empty line, and the body
   */
  public RawResponse send(String request) {
    begin(request);
    return read(request.startsWith("HEAD "));
  }

  /** Sends a request as {@link #send} does, and leaves its response for {@link #read}. */
  void begin(String request) {
    write(completed(request));
  }

  private static String completed(String request) {
    int end = request.indexOf("\n\n");
    String head = end < 0 ? request.stripTrailing() : request.substring(0, end);
    String body = end < 0 ? "" : request.substring(end + 2);
    String lower = head.toLowerCase();
    StringBuilder all = new StringBuilder(head);
    if (!lower.contains("\nhost:")) all.append("\nHost: localhost");
    if (end >= 0 && !lower.contains("\ncontent-length:") && !lower.contains("\ntransfer-encoding:"))
      all.append("\nContent-Length: ").append(body.length());
    return all.toString().replace("\n", "\r\n") + "\r\n\r\n" + body;
  }

  /** Sends bytes without changes. */
  void write(String bytes) {
    try {
      socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
      socket.getOutputStream().flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads one response with a {@code Content-Length}. */
  RawResponse read(boolean isHead) {
    try {
      String statusLine = line();
      List<String> headers = new ArrayList<>();
      for (String line = line(); !line.isEmpty(); line = line()) headers.add(line);
      int status = Integer.parseInt(statusLine.split(" ")[1]);
      RawResponse head = new RawResponse(status, headers, "");
      int length = isHead ? 0 : head.find("Content-Length").map(Integer::parseInt).orElse(0);
      byte[] body = in.readNBytes(length);
      if (body.length < length) throw new EOFException("a body cut short");
      return new RawResponse(status, headers, new String(body, StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends a request and reads a chunked response. */
  List<String> chunks(String request) {
    write(completed(request));
    return chunks();
  }

  /** Reads a chunked response. */
  List<String> chunks() {
    try {
      List<String> head = new ArrayList<>();
      for (String line = line(); !line.isEmpty(); line = line()) head.add(line);
      if (!head.contains("Transfer-Encoding: chunked")) throw new IOException("no chunks: " + head);
      List<String> chunks = new ArrayList<>();
      for (int size = size(); size > 0; size = size()) {
        chunks.add(new String(in.readNBytes(size), StandardCharsets.ISO_8859_1));
        line();
      }
      line();
      return chunks;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private int size() throws IOException {
    return Integer.parseInt(line(), 16);
  }

  /** Reads one byte; -1 at the end. */
  int next() {
    try {
      return in.read();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts another handshake on an open TLS connection. */
  void handshake() {
    try {
      ((SSLSocket) socket).startHandshake();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The certificate of the server. A resumed session has the same object as the first one. */
  Certificate certificate() {
    try {
      return ((SSLSocket) socket).getSession().getPeerCertificates()[0];
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Closes the side of the client. */
  void finish() {
    try {
      socket.shutdownOutput();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for the server to close its side. Returns false after a timeout. */
  public boolean isAtEnd() {
    try {
      return in.read() < 0;
    } catch (IOException e) {
      return e.getMessage() != null && e.getMessage().contains("reset");
    }
  }

  private String line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    int b = in.read();
    if (b < 0) throw new EOFException("the server closed the connection without a response");
    while (b >= 0 && b != '\n') {
      if (b != '\r') line.write(b);
      b = in.read();
    }
    return line.toString(StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
