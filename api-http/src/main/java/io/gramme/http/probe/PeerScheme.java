package io.gramme.http.probe;

import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.tls.NodeTls;
import io.gramme.http.exchange.Status;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;

/**
 * Selects http or https for requests to other nodes. A node without a certificate uses http, and
 * all others use https. Only at level {@code accept}, a node without an https port receives the
 * request over http. Thread-safe.
 */
final class PeerScheme {

  /** The time for which a problem with certificates counts. */
  private static final long PROBLEM_NANOS = Duration.ofSeconds(10).toNanos();

  /** The responses to a request of a node that needs a certificate. */
  private static final Set<Integer> REFUSALS =
      Set.of(Status.UNAUTHORIZED, Status.FORBIDDEN, Status.UPGRADE_REQUIRED);

  private static final String SEE = "; see docs/operate/secure.md";

  private final Optional<NodeTls> tls;
  private final Map<String, Problem> problems = new ConcurrentHashMap<>();

  private record Problem(String text, long atNanos) {}

  PeerScheme(Optional<NodeTls> tls) {
    this.tls = tls;
  }

  /** Whether the next request to a peer begins with https. */
  boolean isEncrypted(String hostPort) {
    return tls.isPresent() && !(mayBePlain() && lastProblem(hostPort).isPresent());
  }

  /** Whether a request that failed over https may continue over http. */
  boolean mayBePlain() {
    return tls.filter(it -> it.level().level() == NodeLevel.ACCEPT).isPresent();
  }

  /** The reason why a peer and this node cannot be in one ring; empty if none is known. */
  Optional<String> problem(String hostPort) {
    return mayBePlain() ? Optional.empty() : lastProblem(hostPort);
  }

  private Optional<String> lastProblem(String hostPort) {
    problems.values().removeIf(it -> System.nanoTime() - it.atNanos() > PROBLEM_NANOS);
    return Optional.ofNullable(problems.get(hostPort)).map(Problem::text);
  }

  /**
   * A request over https has failed. Only a failed handshake shows a problem with certificates: on
   * a busy machine, the first handshake can take longer than the timeout.
   */
  void onFailure(String hostPort, Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause())
      if (cause instanceof SSLException) {
        add(
            hostPort,
            "TLS with it fails ("
                + cause.getMessage()
                + "): either all nodes of a ring have certificates of the same CA, or none has"
                + " one. A node receives the ring key by join TOKEN, and an open ring needs"
                + " gramme.open = true at each");
        return;
      }
  }

  /** A request over https has a response, as after the peer has received the ring key. */
  void onEncryptedResponse(String hostPort) {
    problems.remove(hostPort);
  }

  /** A node without a certificate has received a response. */
  void onResponse(String hostPort, int status, boolean peerHasCertificate) {
    if (tls.isPresent()) return;
    if (REFUSALS.contains(status))
      add(hostPort, "it accepts only nodes with a certificate, from a token or gramme.tls.dir");
    if (peerHasCertificate) add(hostPort, "it has a certificate, and this node has none");
  }

  private void add(String hostPort, String text) {
    problems.put(hostPort, new Problem(text + SEE, System.nanoTime()));
  }
}
