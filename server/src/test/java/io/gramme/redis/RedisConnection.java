package io.gramme.redis;

import static io.gramme.process.SocketOperation.checked;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * A client of the Redis port of this host that shares no code with it. A reply is a text: a line
 * with its type, the bytes of a bulk string, {@code nil}, or a list such as {@code *[a, :1]}.
 */
public final class RedisConnection implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 60_000;

  private final Socket socket;
  private final InputStream in;

  /**
   * A reply with all that its bytes contain.
   *
   * @param head its first line; for a bulk string, also a line feed and the bytes
   */
  public record Frame(String head, List<Frame> elements) {

    String text() {
      char type = head.charAt(0);
      if (head.equals("_") || head.equals("$-1")) return "nil";
      if ("*~%".indexOf(type) >= 0)
        return type + elements.stream().map(Frame::text).toList().toString();
      return head.substring(head.indexOf('\n') + 1);
    }
  }

  public RedisConnection(int port) {
    this(port, "127.0.0.1");
  }

  /**
   * @param from the loopback address of the client
   */
  public RedisConnection(int port, String from) {
    this(checked(() -> new Socket("127.0.0.1", port, InetAddress.getByName(from), 0)));
  }

  /** A connection with TLS. */
  public RedisConnection(int port, SSLContext context) {
    this(checked(() -> context.getSocketFactory().createSocket("127.0.0.1", port)));
  }

  private RedisConnection(Socket socket) {
    this.socket = socket;
    this.in =
        checked(() -> {
          socket.setSoTimeout(TIMEOUT_MILLIS);
          socket.setTcpNoDelay(true);
          return new BufferedInputStream(socket.getInputStream());
        });
  }

  /** Sends commands, whose words spaces separate, in one write. */
  public RedisConnection send(String... commands) {
    return sendWords(Stream.of(commands).map(it -> List.of(it.split(" ", -1))).toList());
  }

  /** Sends commands with any words in one write. */
  public RedisConnection sendWords(List<List<String>> commands) {
    StringBuilder all = new StringBuilder();
    for (List<String> words : commands) {
      all.append('*').append(words.size()).append("\r\n");
      for (String word : words)
        all.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    return sendBytes(all.toString());
  }

  /** Sends one byte for each character. */
  public RedisConnection sendBytes(String text) {
    return checked(() -> {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
      return this;
    });
  }

  /** The port of the server. */
  public int port() {
    return socket.getPort();
  }

  public String call(String command) {
    return send(command).receive();
  }

  /** Sends a pipeline, and returns its replies. */
  public List<String> calls(String... commands) {
    return send(commands).receive(commands.length);
  }

  public List<String> receive(int count) {
    return Stream.generate(this::receive).limit(count).toList();
  }

  public String receive() {
    return receiveFrame().text();
  }

  public Frame receiveFrame() {
    String line = checked(this::line);
    char type = line.charAt(0);
    if ("+-:_,".indexOf(type) >= 0 || line.equals("$-1")) return new Frame(line, List.of());
    int size = Integer.parseInt(line.substring(1));
    if ("*~%".indexOf(type) >= 0)
      return new Frame(
          line, Stream.generate(this::receiveFrame).limit(type == '%' ? 2L * size : size).toList());
    byte[] bytes = checked(() -> in.readNBytes(size + 2));
    return new Frame(
        line + "\n" + new String(bytes, 0, size, StandardCharsets.ISO_8859_1), List.of());
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) throw new EOFException();
      line.append((char) next);
    }
    return line.substring(0, line.length() - 1);
  }

  /** Waits for the next byte, and returns whether the node has closed the connection instead. */
  public boolean isClosed() {
    return checked(() -> {
      try {
        return in.read() < 0;
      } catch (SocketException reset) {
        return true;
      }
    });
  }

  @Override
  public void close() {
    checked(() -> {
      socket.close();
      return this;
    });
  }
}
