package io.gramme.multijvm;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * A connection that returns all received bytes, for requests that are interrupted. Responses
 * without a {@code Content-Length} have no body.
 */
final class RawConnection implements AutoCloseable {

  private static final int SILENCE_MILLIS = 30_000;
  private static final String END_OF_HEAD = "\r\n\r\n";

  private final Socket socket;
  private final InputStream in;

  private RawConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new BufferedInputStream(socket.getInputStream());
  }

  /** Connects to a port of this machine. */
  static RawConnection to(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(SILENCE_MILLIS);
    return new RawConnection(socket);
  }

  /** Whether no process listens at a port of this machine. */
  static boolean isRefused(int port) {
    try (RawConnection probe = to(port)) {
      return probe.socket.isClosed();
    } catch (IOException e) {
      return true;
    }
  }

  /** The head of a request that stores a text, with additional header lines. */
  static String head(ObjectPath path, int bytes, String... more) {
    String lines = more.length == 0 ? "" : String.join("\r\n", more) + "\r\n";
    return "PUT "
        + path.path()
        + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: text/plain\r\n"
        + lines
        + "Content-Length: "
        + bytes
        + END_OF_HEAD;
  }

  /** Sends a part of a request. */
  void send(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    socket.getOutputStream().flush();
  }

  /** The kind of a received response. */
  enum Kind {
    COMPLETE,
    INCOMPLETE,
    NOTHING
  }

  /**
   * One response.
   *
   * @param kind whether the response is complete
   * @param status the status of a complete response, otherwise 0
   * @param text the received text
   */
  record Received(Kind kind, int status, String text) {}

  /** Waits for one response or the end of the connection. */
  Received receive() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int end = -1;
    try {
      for (int next = in.read(); next >= 0; next = in.read()) {
        bytes.write(next);
        if (end < 0 && next == '\n') end = sizeOfResponse(bytes);
        if (bytes.size() == end) return whole(bytes);
      }
    } catch (IOException e) {
      // A reset connection has ended too.
    }
    String text = bytes.toString(StandardCharsets.ISO_8859_1);
    return new Received(text.isEmpty() ? Kind.NOTHING : Kind.INCOMPLETE, 0, text);
  }

  /** The bytes of head and body; -1 while the head is incomplete. */
  private static int sizeOfResponse(ByteArrayOutputStream bytes) {
    String text = bytes.toString(StandardCharsets.ISO_8859_1);
    int head = text.indexOf(END_OF_HEAD);
    return head < 0 ? -1 : head + END_OF_HEAD.length() + length(text, head);
  }

  private static int length(String text, int head) {
    return text.substring(0, head)
        .lines()
        .map(line -> line.toLowerCase(Locale.ROOT))
        .filter(line -> line.startsWith("content-length:"))
        .mapToInt(line -> Integer.parseInt(line.substring(line.indexOf(':') + 1).strip()))
        .findFirst()
        .orElse(0);
  }

  private static Received whole(ByteArrayOutputStream bytes) {
    String text = bytes.toString(StandardCharsets.ISO_8859_1);
    return new Received(Kind.COMPLETE, Integer.parseInt(text.split(" ", 3)[1]), text);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
