package io.gramme.bench.failover;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gramme.bench.http.Node;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A blocking connection with RESP2, for texts. Not thread-safe. */
final class RedisConnection implements AutoCloseable {

  private final Socket socket = new Socket();
  private final InputStream in;

  /**
   * Connects.
   *
   * @param timeout for connecting, and for each reply
   */
  RedisConnection(Node server, Duration timeout) throws IOException {
    try {
      socket.connect(server.address(), (int) timeout.toMillis());
      socket.setSoTimeout((int) timeout.toMillis());
      socket.setTcpNoDelay(true);
      in = new BufferedInputStream(socket.getInputStream());
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Sends a command, and returns all texts and numbers of its reply in their order. Null has none,
   * and an error is a text that begins with a minus.
   */
  List<String> call(String... words) throws IOException {
    StringBuilder command = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words)
      command.append("$" + word.getBytes(UTF_8).length + "\r\n" + word + "\r\n");
    socket.getOutputStream().write(command.toString().getBytes(UTF_8));
    List<String> texts = new ArrayList<>();
    readInto(texts);
    return texts;
  }

  private void readInto(List<String> texts) throws IOException {
    String line = readLine();
    String rest = line.substring(1);
    switch (line.charAt(0)) {
      case '+', ':' -> texts.add(rest);
      case '-' -> texts.add(line);
      case '*' -> {
        for (int i = 0; i < Integer.parseInt(rest); i++) readInto(texts);
      }
      case '$' -> {
        if (rest.equals("-1")) return;
        texts.add(new String(in.readNBytes(Integer.parseInt(rest)), UTF_8));
        readLine();
      }
      default -> throw new IOException("no reply of Redis: " + line);
    }
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) throw new EOFException("the server has closed the connection");
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
