package io.gramme.cluster.access;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Network;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The networks that have sent wrong passwords, and must wait before the node checks another one.
 * The pause is nine times as long as the check, so wrong passwords of a network take at most a
 * tenth of a core. Other networks do not wait. Thread-safe.
 */
final class LoginPauses {

  /** The number of networks. Above it, the one that has waited longest may continue. */
  static final int MAX_NETWORKS = 10_000;

  private static final int PAUSE_PER_CHECK = 9;
  private static final int IPV4_BYTES = 4;

  /** One host can use all IPv6 addresses with the same first half. */
  private static final int IPV6_PREFIX_BITS = 64;

  private final LongSupplier nanoTime;

  /** The end of the pause of each network. */
  private final Map<Network, Long> ends =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Network, Long> eldest) {
          return size() > MAX_NETWORKS || isOver(eldest.getValue());
        }
      };

  LoginPauses(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Whether the node may check a password from an address now. */
  synchronized boolean mayContinue(InetAddress address) {
    Long end = ends.get(networkOf(address));
    return end == null || isOver(end);
  }

  /** Records that an address has sent a wrong password, whose check took this time. */
  synchronized void add(InetAddress address, long checkNanos) {
    Network network = networkOf(address);
    long now = nanoTime.getAsLong();
    Long end = ends.remove(network);
    long from = end == null || isOver(end) ? now : end;
    ends.put(network, from + PAUSE_PER_CHECK * checkNanos);
  }

  private boolean isOver(long end) {
    return end - nanoTime.getAsLong() <= 0;
  }

  private static Network networkOf(InetAddress address) {
    byte[] bytes = address.getAddress();
    int bits = bytes.length == IPV4_BYTES ? IPV4_BYTES * Byte.SIZE : IPV6_PREFIX_BITS;
    return new Network(Blob.wrap(bytes), bits);
  }
}
