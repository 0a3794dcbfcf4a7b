package io.gramme.fuzz;

import io.gramme.bench.http.Node;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A connection that sends arbitrary bytes. */
final class RawConnection implements AutoCloseable {

  private static final int CONNECT_MILLIS = 10_000;
  private static final int PIECE_BYTES = 16 << 10;
  private static final String STATUS_LINE = "HTTP/1.1 ";

  private final Socket socket = new Socket();
  private final InputStream in;

  /** Connects with a timeout of ten seconds. */
  RawConnection(Node node) throws IOException {
    try {
      socket.setTcpNoDelay(true);
      // Close with a reset. Otherwise, thousands of closed connections would occupy ports.
      socket.setSoLinger(true, 0);
      socket.connect(node.address(), CONNECT_MILLIS);
      in = socket.getInputStream();
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  void send(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  /** Ends this side of the connection; responses can still arrive. */
  void endOutput() throws IOException {
    socket.shutdownOutput();
  }

  /**
   * Replaces the content of a buffer by the next bytes.
   *
   * @param silenceMillis the longest time without data
   * @return false if the node has closed the connection
   */
  boolean receive(ByteBuffer piece, int silenceMillis) throws IOException {
    socket.setSoTimeout(silenceMillis);
    int length = in.read(piece.array());
    piece.clear().limit(Math.max(0, length));
    return length >= 0;
  }

  /**
   * Reads until a number of responses has started, the node closes the connection, or no data
   * arrives for some time.
   *
   * @param silenceMillis the longest time without data
   * @return the number of responses that have started
   */
  int awaitResponses(int count, int silenceMillis) throws IOException {
    socket.setSoTimeout(silenceMillis);
    int begun = 0;
    byte[] piece = new byte[PIECE_BYTES];
    try {
      while (begun < count) {
        int length = in.read(piece);
        if (length < 0) return begun;
        begun += statusLines(new String(piece, 0, length, StandardCharsets.ISO_8859_1));
      }
    } catch (SocketTimeoutException silent) {
      // The node waits for more data or is slow. Neither is a fault here.
    }
    return begun;
  }

  private static int statusLines(String text) {
    int count = 0;
    for (int at = text.indexOf(STATUS_LINE); at >= 0; at = text.indexOf(STATUS_LINE, at + 1))
      count++;
    return count;
  }

  /**
   * Reads one response with a {@code Content-Length}, or without a body.
   *
   * @param silenceMillis the longest time without data
   */
  RawResponse response(int silenceMillis) throws IOException {
    socket.setSoTimeout(silenceMillis);
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    while (!endsHead(head)) {
      int next = in.read();
      if (next < 0) throw new IOException("the connection closed in the head of a response");
      head.write(next);
    }
    RawResponse response = RawResponse.of(head.toString(StandardCharsets.ISO_8859_1));
    byte[] body = in.readNBytes(response.contentLength());
    if (body.length < response.contentLength())
      throw new IOException("the connection closed in the body of a response");
    return response.with(body);
  }

  private static boolean endsHead(ByteArrayOutputStream head) {
    int size = head.size();
    if (size < 4) return false;
    byte[] bytes = head.toByteArray();
    return Arrays.equals(bytes, size - 4, size, new byte[] {'\r', '\n', '\r', '\n'}, 0, 4);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
