package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Network.Delivery;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test network loses and delays data as its tests require. */
@Tag("cluster")
class NetworkTest {

  private static final byte[] PREAMBLE = {'A', 'K', 'K', 'A', 1};
  private static final int SILENCE_MILLIS = 300;

  @Test
  void losesMessagesInOneDirectionOnly() throws IOException {
    Ports ports = Ports.free();
    try (Network network = Network.between(2, ports);
        ServerSocket first = node(ports, 1);
        ServerSocket second = node(ports, 2);
        Socket socket = connect(1, 2, ports);
        Socket atSecond = second.accept();
        Socket back = connect(2, 1, ports);
        Socket atFirst = first.accept()) {
      network.cut(1, 2, Delivery.LOST);
      send(socket, "lost");
      send(back, "reply");
      assertThat(next(atFirst, PREAMBLE.length)).isEqualTo("AKKA\1");
      assertThat(next(atFirst, 9)).endsWith("reply");
      assertThat(next(atSecond, PREAMBLE.length)).isEqualTo("AKKA\1");
      assertThat(next(atSecond, 1)).as("no further message").isEmpty();
      network.heal();
      send(socket, "again");
      assertThat(next(atSecond, 9)).endsWith("again");
    }
  }

  @Test
  void deliversDelayedDataAfterHeal() throws IOException {
    Ports ports = Ports.free();
    try (Network network = Network.between(2, ports);
        ServerSocket second = node(ports, 2);
        Socket socket = connect(1, 2, ports);
        Socket atSecond = second.accept()) {
      assertThat(next(atSecond, PREAMBLE.length)).isEqualTo("AKKA\1");
      network.cut(1, 2, Delivery.LATE);
      send(socket, "late!");
      assertThat(next(atSecond, 1)).as("no message before the heal").isEmpty();
      network.heal();
      assertThat(next(atSecond, 9)).endsWith("late!");
    }
  }

  private static ServerSocket node(Ports ports, int number) throws IOException {
    return new ServerSocket(ports.artery(number - 1), 10, InetAddress.getByName("127.0.0.1"));
  }

  /** Connects as the actors of one node connect to those of another. */
  private static Socket connect(int from, int to, Ports ports) throws IOException {
    Socket socket =
        new Socket(
            Network.actors(to),
            ports.artery(to - 1),
            InetAddress.getByName(Network.actors(from)),
            0);
    socket.getOutputStream().write(PREAMBLE);
    return socket;
  }

  /** Sends one message in Pekko's frame: the length in little-endian order, and the bytes. */
  private static void send(Socket socket, String message) throws IOException {
    byte[] bytes = message.getBytes(StandardCharsets.US_ASCII);
    byte[] frame = new byte[4 + bytes.length];
    frame[0] = (byte) bytes.length;
    System.arraycopy(bytes, 0, frame, 4, bytes.length);
    socket.getOutputStream().write(frame);
  }

  /** The next bytes, or an empty text if none arrive. */
  private static String next(Socket socket, int bytes) throws IOException {
    socket.setSoTimeout(bytes == 1 ? SILENCE_MILLIS : 30_000);
    try {
      return new String(socket.getInputStream().readNBytes(bytes), StandardCharsets.US_ASCII);
    } catch (SocketTimeoutException e) {
      return "";
    }
  }
}
