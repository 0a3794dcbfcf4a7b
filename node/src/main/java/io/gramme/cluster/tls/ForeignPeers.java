package io.gramme.cluster.tls;

import java.nio.file.Path;
import java.security.Principal;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Detects files of another CA than that of the ring. They are valid in themselves, so only the
 * handshakes that this node begins show it. One peer of the same CA proves that the files are
 * right. Thread-safe.
 */
final class ForeignPeers {

  /** A node probes its members and seeds much more often. */
  private static final Duration MAX_AGE = Duration.ofSeconds(30);

  private static final int MAX_PEERS = 1_024;

  /** A handshake with a peer of another CA. */
  private record Mismatch(String peer, String reason, long atNanos) {}

  private final CertificatePaths paths;
  private final List<X509Certificate> chain;
  private final Map<String, Mismatch> byPeer = new ConcurrentHashMap<>();
  private volatile boolean hasPeerOfSameCa;

  /**
   * @param chain the certificate of this node, then its intermediate certificates
   */
  ForeignPeers(CertificatePaths paths, List<X509Certificate> chain) {
    this.paths = paths;
    this.chain = List.copyOf(chain);
  }

  /** No CA of this node has signed the certificate of a server. */
  void onUntrusted(String peer) {
    Path authorities = paths.authorities();
    note(peer, "the certificate of " + peer + " is not signed by a CA in " + authorities);
  }

  /**
   * A trusted server asks for the certificate of this node.
   *
   * @param authorities the CAs that it accepts; empty for all
   */
  void onRequest(String peer, List<Principal> authorities) {
    if (peer.equals(PeerTrust.nameOf(chain.get(0)))) return;
    if (authorities.isEmpty()
        || chain.stream().anyMatch(own -> authorities.contains(own.getIssuerX500Principal())))
      hasPeerOfSameCa = true;
    else note(peer, peer + " does not have its CA in " + paths.authorities().getFileName());
  }

  private void note(String peer, String reason) {
    if (recent(any -> true).count() < MAX_PEERS)
      byPeer.put(peer, new Mismatch(peer, reason, System.nanoTime()));
  }

  private Stream<Mismatch> recent(Predicate<String> isMember) {
    byPeer.values().removeIf(it -> System.nanoTime() - it.atNanos() > MAX_AGE.toNanos());
    return byPeer.values().stream().filter(it -> isMember.test(it.peer()));
  }

  /** The number of members that have lately shown another CA. */
  long count(Predicate<String> isMember) {
    return recent(isMember).count();
  }

  /**
   * The file, the fault and the repair; empty if there is no sign of one.
   *
   * @param isMember whether the peer with a name belongs to the ring
   */
  Optional<String> fault(Predicate<String> isMember) {
    return recent(isMember)
        .filter(it -> !hasPeerOfSameCa)
        .max(Comparator.comparingLong(Mismatch::atNanos))
        .map(it ->
            "%s is of another CA than the peers of this node: %s. Give all nodes files of the same CA; a restart is not necessary"
                .formatted(paths.certificate(), it.reason()));
  }
}
