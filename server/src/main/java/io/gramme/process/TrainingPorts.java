package io.gramme.process;

import io.gramme.config.NodeSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * A block of free ports on the loopback interface. Each node uses several ports for its actors, one
 * per start, one for HTTP, and one for Protocol Buffers.
 *
 * @param first the first port of the block
 */
record TrainingPorts(int first) {

  private static final int ALL_PORTS_PER_NODE = NodeSettings.PORTS_PER_NODE + 2;

  /** The range is below the ports that Linux assigns to outgoing connections. */
  private static final int MIN_PORT = 12_000;

  private static final int MAX_PORT = 32_000;
  private static final int MAX_ATTEMPTS = 100;

  /**
   * Finds a block of free ports.
   *
   * @param nodes the number of nodes
   * @throws IOException if no free block was found
   */
  static TrainingPorts free(int nodes) throws IOException {
    int size = nodes * ALL_PORTS_PER_NODE;
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      int first = ThreadLocalRandom.current().nextInt(MIN_PORT, MAX_PORT - size);
      if (IntStream.range(first, first + size).allMatch(TrainingPorts::isFree))
        return new TrainingPorts(first);
    }
    throw new IOException("no block of " + size + " free ports was found");
  }

  /** The first port of a node's actors. */
  int artery(int node) {
    return first + node * ALL_PORTS_PER_NODE;
  }

  /** The HTTP port of a node. */
  int http(int node) {
    return artery(node) + NodeSettings.PORTS_PER_NODE;
  }

  /** The Protocol Buffers port of a node. The default one belongs to the real node of the host. */
  int protobuf(int node) {
    return http(node) + 1;
  }

  private static boolean isFree(int port) {
    try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return probe.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
