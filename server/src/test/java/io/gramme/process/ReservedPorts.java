package io.gramme.process;

import io.gramme.config.NodeSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Ports of the loopback interface that stay free until a test binds them. They lie below the ports
 * that the system assigns. This process listens at the port before each block until it ends, so
 * that no other test process takes the block. The range must thus have room for all starts of nodes
 * in a part of the tests.
 */
final class ReservedPorts {

  private static final int LOWEST = 10_000;
  private static final int HIGHEST = 32_000;
  private static final int BLOCK = 1 + NodeSettings.PORTS_PER_NODE;
  private static final List<ServerSocket> LOCKS = new ArrayList<>();

  private ReservedPorts() {}

  /** Reserves enough consecutive ports for the actors of a node, and returns the first. */
  static synchronized int next() {
    for (int lock = LOWEST; lock < HIGHEST; lock += BLOCK)
      if (tryLock(lock) && IntStream.range(lock + 1, lock + BLOCK).allMatch(ReservedPorts::isFree))
        return lock + 1;
    throw new IllegalStateException("no block of free ports from " + LOWEST + " to " + HIGHEST);
  }

  private static boolean tryLock(int port) {
    try {
      return LOCKS.add(listen(port));
    } catch (IOException taken) {
      return false;
    }
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = listen(port)) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  private static ServerSocket listen(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"));
  }
}
