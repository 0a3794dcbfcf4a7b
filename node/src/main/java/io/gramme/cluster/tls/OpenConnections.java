package io.gramme.cluster.tls;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.function.Function;
import javax.net.ssl.SSLSession;

/**
 * The connections of this node. Pekko does not state when a connection ends, so this class counts
 * those in use and holds their engines weakly. Thread-safe.
 */
final class OpenConnections {

  /**
   * The checks without traffic after which a connection does not count. Heartbeats are frequent.
   */
  private static final int MAX_IDLE_CHECKS = 10;

  private final Map<SwitchingEngine, Use> engines = new WeakHashMap<>();

  /** The use of one connection. */
  private static final class Use {

    /** The address of the peer; empty for an incoming connection. */
    private final String peer;

    private int calls;
    private int idleChecks;

    Use(String peer) {
      this.peer = peer;
    }

    boolean isOpen() {
      return idleChecks < MAX_IDLE_CHECKS;
    }

    void check(int now) {
      idleChecks = now == calls ? idleChecks + 1 : 0;
      calls = now;
    }
  }

  /**
   * Adds a connection.
   *
   * @param peer the address of the peer; empty for an incoming connection
   */
  synchronized void add(SwitchingEngine engine, String peer) {
    engines.put(engine, new Use(peer));
  }

  /**
   * The certificates have changed. The connections to peers use the previous ones until renewed.
   */
  synchronized void outdate() {
    engines.forEach((engine, use) -> {
      if (!use.peer.isEmpty() && engine.isEncrypted()) engine.outdate();
    });
  }

  /**
   * Changes one connection to the new certificates. Handshakes on all of them at once would delay
   * heartbeats on a busy node.
   */
  synchronized void renewNext() {
    engines.keySet().stream()
        .filter(engine -> engine.isOutdated() && !engine.isRefused() && engine.hasVerifiedPeer())
        .findAny()
        .ifPresent(engine -> engine.refuse("the certificates have changed"));
  }

  /**
   * Ends the use of certificates that the node does not accept any more. Call it at regular
   * intervals.
   *
   * @param objection the reason against the peer of a session; empty if there is none
   */
  synchronized void check(Function<SSLSession, Optional<String>> objection) {
    engines.forEach((engine, use) -> {
      use.check(engine.calls());
      if (engine.hasVerifiedPeer() && !engine.isRefused() && !engine.isOutdated())
        objection.apply(engine.getSession()).ifPresent(engine::refuse);
    });
  }

  /** The peers to which this node sends plain bytes. */
  synchronized SortedSet<String> plainPeers() {
    SortedSet<String> plain = new TreeSet<>();
    outgoing()
        .forEach((peer, used) -> {
          if (used.stream().anyMatch(engine -> !engine.isEncrypted())) plain.add(peer);
        });
    return plain;
  }

  /** The peers to which this node sends only TLS, with the current certificates. */
  synchronized Set<String> encryptedPeers() {
    Set<String> encrypted = new HashSet<>();
    outgoing()
        .forEach((peer, used) -> {
          if (used.stream().allMatch(it -> it.isEncrypted() && !it.isOutdated()))
            encrypted.add(peer);
        });
    return encrypted;
  }

  private Map<String, List<SwitchingEngine>> outgoing() {
    Map<String, List<SwitchingEngine>> byPeer = new HashMap<>();
    engines.forEach((engine, use) -> {
      if (!use.peer.isEmpty() && use.isOpen())
        byPeer.computeIfAbsent(use.peer, peer -> new ArrayList<>()).add(engine);
    });
    return byPeer;
  }
}
