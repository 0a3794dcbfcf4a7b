package io.gramme.http.probe;

import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeStart;
import io.gramme.cluster.liveness.PeerProbe;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.documents.NodeSelf;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.actor.AddressFromURIString;

/**
 * Probes peers over HTTP and converts their responses.
 *
 * @param http the HTTP client
 * @param clocks receives the time of each peer
 */
public record RingProbe(HttpPeerProbe http, PeerClocks clocks) implements PeerProbe {

  @Override
  public CompletionStage<Optional<ProbeAnswer>> probe(
      String hostAndPort, NodeId asker, Predicate<ProbeAnswer> isPeer) {
    long startNanos = clocks.now();
    return http.probe(hostAndPort, asker)
        .thenApply(response -> {
          Optional<ProbeAnswer> read = response.flatMap(RingProbe::read);
          read.filter(isPeer).ifPresent(peer -> update(peer.id(), startNanos, response.get()));
          return read;
        });
  }

  private void update(NodeId peer, long startNanos, NodeSelf self) {
    self.clockMillis()
        .ifPresent(millis ->
            clocks.addSample(
                peer,
                startNanos,
                millis,
                self.clockJumpMillis(),
                self.clockConfirmed().orElse(false)));
  }

  /** Converts a response. Empty if the node is still starting, or if it is not a Gramme node. */
  static Optional<ProbeAnswer> read(NodeSelf self) {
    NodeSelf.Cluster cluster = self.cluster();
    if (cluster.address().filter(it -> AddressFromURIString.unapply(it).isDefined()).isEmpty()
        || cluster.clusterId().isEmpty()
        || cluster.clusterSize().isEmpty()
        || self.ringEpoch().isEmpty()) return Optional.empty();
    try {
      return Optional.of(
          new ProbeAnswer(
              new NodeId(self.id()),
              self.identity().startCount(),
              cluster.address().get(),
              cluster.clusterId().get(),
              cluster.clusterSize().get(),
              self.identity().http(),
              self.identity().directory(),
              self.ringEpoch().get(),
              ProbeAnswer.ringOf(self),
              FormatVersions.of(self),
              self.version().matches("[-+.\\w]{1,32}") ? self.version() : "",
              Set.copyOf(cluster.clusterGone().orElse(List.of())),
              mark(cluster),
              cluster.emptied().orElse(false),
              cluster.syncMark().orElse(0L),
              cluster.startId().orElse(NodeStart.NO_ID)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The reap mark of the peer. A peer without one is rejected for its version. */
  private static ReapMark mark(NodeSelf.Cluster cluster) {
    return cluster
        .reapMark()
        .flatMap(stored -> cluster.reapMarkAgreed().map(agreed -> new ReapMark(stored, agreed)))
        .orElse(ReapMark.NEW);
  }
}
