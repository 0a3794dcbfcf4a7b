package io.gramme.chart;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A DNS server for the pods of Services. It can answer from an earlier state, as a cache does. */
public final class NameServer {
  /** Contains the age of the answers in seconds. */
  static final String DELAY_FILE = "names-delay";

  private static final int HEADER_BYTES = 12;
  private static final short FOUND = (short) 0x8580;
  private static final short NO_SUCH_NAME = (short) 0x8583;
  private static final short IPV4 = 1;
  private static final short INTERNET = 1;
  private static final short NAME_OF_QUESTION = (short) 0xC00C;

  /** The addresses of all names, by the time of their change. */
  private final NavigableMap<Long, Map<String, String>> history =
      new ConcurrentSkipListMap<>(Map.of(Long.MIN_VALUE, Map.of()));

  private volatile long delayNanos;

  private NameServer() {}

  public static void main(String[] arguments) throws IOException {
    NameServer server = new NameServer();
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(server::follow, 0, 500, TimeUnit.MILLISECONDS);
    try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress("10.77.0.1", 53))) {
      while (true) {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        socket.receive(packet);
        packet.setLength(server.answer(ByteBuffer.wrap(packet.getData())));
        socket.send(packet);
      }
    }
  }

  private void follow() {
    try {
      Map<String, String> names = new TreeMap<>();
      for (Lab.Target each : Lab.targets()) {
        names.put(each.pod() + "." + each.service() + Lab.DOMAIN + ".", each.address());
        names.put(each.service() + Lab.DOMAIN + ".", each.address());
      }
      if (!names.equals(history.lastEntry().getValue())) history.put(System.nanoTime(), names);
      Path delay = Lab.FOLDER.resolve(DELAY_FILE);
      if (Files.exists(delay))
        delayNanos = TimeUnit.SECONDS.toNanos(Long.parseLong(Files.readString(delay).strip()));
    } catch (IOException | RuntimeException e) {
      System.err.println("The names stay as they are: " + e);
    }
  }

  /** Changes a query into its answer, and returns the length. */
  private int answer(ByteBuffer message) {
    StringBuilder name = new StringBuilder();
    message.position(HEADER_BYTES);
    for (int length = message.get(); length > 0; length = message.get()) {
      for (int i = 0; i < length; i++) name.append((char) message.get());
      name.append('.');
    }
    String address =
        history.floorEntry(System.nanoTime() - delayNanos).getValue().get(name.toString());
    short type = message.getShort();
    boolean hasAnswer = message.getShort() == INTERNET && type == IPV4 && address != null;
    message
        .putShort(2, address == null ? NO_SUCH_NAME : FOUND)
        .putShort(6, (short) (hasAnswer ? 1 : 0))
        .putInt(8, 0);
    if (hasAnswer)
      message
          .putShort(NAME_OF_QUESTION)
          .putShort(IPV4)
          .putShort(INTERNET)
          .putInt(1)
          .putShort((short) 4)
          .put(InetAddresses.forString(address).getAddress());
    return message.position();
  }
}
