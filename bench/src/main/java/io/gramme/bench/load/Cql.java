package io.gramme.bench.load;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.gramme.bench.http.Node;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import javax.net.SocketFactory;

/**
 * The frames of version 4 of Cassandra's native protocol, as far as a load needs them. Cassandra's
 * own driver takes so much CPU time that a comparison on one machine would measure it.
 */
final class Cql {

  static final int HEAD_BYTES = 9;
  static final int OPCODE_OFFSET = 4;
  static final int LENGTH_OFFSET = 5;

  static final byte ERROR = 0;
  static final byte EXECUTE = 10;
  static final short QUORUM = 4;

  private static final byte VERSION = 4;
  private static final byte STARTUP = 1;
  private static final byte QUERY = 7;
  private static final byte PREPARE = 9;
  private static final byte AUTH_RESPONSE = 15;

  /** The user that each new cluster has, in the form of SASL PLAIN. */
  private static final String LOGIN = "\0cassandra\0cassandra";

  private static final int READ_MILLIS = 60_000;

  private Cql() {}

  /** The table of a scenario. */
  static String tableOf(Scenario scenario) {
    return "bench.values_" + scenario.valueBytes();
  }

  /** The frames with which a connection begins. Each waits for the response to the one before. */
  static List<ByteBuffer> opening(boolean logsIn) {
    byte[] options = "\0\1\0\13CQL_VERSION\0\0053.0.0".getBytes(US_ASCII);
    List<ByteBuffer> frames = new ArrayList<>();
    frames.add(head(STARTUP, options.length, 0).put(options).flip());
    if (logsIn) frames.add(withText(AUTH_RESPONSE, LOGIN, 0).flip());
    return frames;
  }

  static ByteBuffer prepare(String statement) {
    return withText(PREPARE, statement, 0).flip();
  }

  /**
   * The head of a frame.
   *
   * @param ownBytes the part of the body for which the buffer has room
   * @param laterBytes the part that follows in another buffer
   */
  static ByteBuffer head(byte opcode, int ownBytes, int laterBytes) {
    return ByteBuffer.allocate(HEAD_BYTES + ownBytes)
        .put(new byte[] {VERSION, 0, 0, 0, opcode})
        .putInt(ownBytes + laterBytes);
  }

  private static ByteBuffer withText(byte opcode, String text, int moreBytes) {
    return head(opcode, Integer.BYTES + text.length() + moreBytes, 0)
        .putInt(text.length())
        .put(text.getBytes(US_ASCII));
  }

  /** Creates the table of a scenario, with three replicas, unless it exists. */
  static void createTable(LoadedNode target, Scenario scenario) throws IOException {
    List<ByteBuffer> frames = opening(target.access().isPresent());
    for (String statement :
        List.of(
            "CREATE KEYSPACE IF NOT EXISTS bench"
                + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}",
            "CREATE TABLE IF NOT EXISTS " + tableOf(scenario) + " (k text PRIMARY KEY, v blob)"))
      frames.add(withText(QUERY, statement, 3).putShort(QUORUM).put((byte) 0).flip());
    SocketFactory sockets =
        target.access().isEmpty()
            ? SocketFactory.getDefault()
            : target.access().get().tls().getSocketFactory();
    try (Socket socket = sockets.createSocket()) {
      socket.connect(target.node().address());
      socket.setSoTimeout(READ_MILLIS);
      for (ByteBuffer frame : frames) exchange(socket, frame, target.node());
    }
  }

  private static void exchange(Socket socket, ByteBuffer frame, Node node) throws IOException {
    socket.getOutputStream().write(frame.array());
    DataInputStream in = new DataInputStream(socket.getInputStream());
    in.skipNBytes(OPCODE_OFFSET);
    byte opcode = in.readByte();
    byte[] body = in.readNBytes(in.readInt());
    if (opcode == ERROR)
      throw new IOException(node + ": " + new String(body, US_ASCII).replaceAll("\\P{Print}", ""));
  }
}
