package io.gramme.multijvm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * A block of free ports on the loopback interface, for six nodes: sixteen for the actors of each
 * node, because each start uses the next one, and one each for HTTP, Protocol Buffers and Redis. A
 * block belongs to its process until that ends, also while its nodes are stopped.
 *
 * @param first the first port of the block
 */
record Ports(int first) {

  /** The maximum number of nodes per block. */
  static final int NODES = 6;

  /** The number of ports that the actors of a node use in turn. */
  static final int PER_NODE = 16;

  private static final int SIZE = 128;

  /** The range is below the ports that Linux assigns to outgoing connections. */
  private static final int LOWEST = 12_000;

  private static final int HIGHEST = 32_000;
  private static final int TRIES = 200;

  /** The last port of each block of this process. The collector would close an unused socket. */
  private static final Queue<ServerSocket> RESERVATIONS = new ConcurrentLinkedQueue<>();

  /**
   * Finds and reserves a block of free ports.
   *
   * @throws IllegalStateException if no free block was found
   */
  static Ports free() {
    for (int i = 0; i < TRIES; i++) {
      int block = ThreadLocalRandom.current().nextInt((HIGHEST - LOWEST) / SIZE);
      Ports ports = new Ports(LOWEST + block * SIZE);
      if (ports.reserve() && ports.areFree()) return ports;
    }
    throw new IllegalStateException("no block of " + SIZE + " free ports was found");
  }

  /** The first port of a node's actors. */
  int artery(int node) {
    return first + node * PER_NODE;
  }

  /** The HTTP port of a node. */
  int http(int node) {
    return first + NODES * PER_NODE + node;
  }

  /** The Protocol Buffers port of a node. */
  int pb(int node) {
    return first + (NODES + 1) * PER_NODE + node;
  }

  /** The Redis port of a node. */
  int redis(int node) {
    return http(node) + NODES;
  }

  /** Listens at the last port, which no node uses. Returns false if the block is reserved. */
  private boolean reserve() {
    try {
      return RESERVATIONS.add(new ServerSocket(last(), 1, InetAddress.getLoopbackAddress()));
    } catch (IOException e) {
      return false;
    }
  }

  private int last() {
    return first + SIZE - 1;
  }

  private boolean areFree() {
    return IntStream.range(first, last()).allMatch(Ports::isFree);
  }

  private static boolean isFree(int port) {
    try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return probe.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
