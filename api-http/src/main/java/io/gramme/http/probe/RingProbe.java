package io.gramme.http.probe;

import io.gramme.liveness.PeerProbe;
import io.gramme.liveness.ProbeAnswer;
import io.gramme.model.NodeId;
import io.gramme.model.ReapMark;
import io.gramme.ring.RingId;
import io.gramme.service.Introduction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.AddressFromURIString;

/**
 * Probes peers over HTTP and converts their responses.
 *
 * @param http the HTTP client
 * @param clocks receives the time of each peer
 * @param versions receives each response
 */
public record RingProbe(HttpPeerProbe http, PeerClocks clocks, PeerVersions versions)
    implements PeerProbe {

  @Override
  public CompletionStage<Optional<ProbeAnswer>> probe(String hostAndPort, NodeId asker) {
    long startNanos = clocks.now();
    return http.probe(hostAndPort, asker)
        .thenApply(
            response -> {
              Optional<ProbeAnswer> read = response.flatMap(RingProbe::read);
              read.ifPresent(peer -> update(peer.id(), startNanos, response.get()));
              return read;
            });
  }

  private void update(NodeId peer, long startNanos, Map<String, Object> self) {
    if (self.get("clock_millis") instanceof Number millis)
      clocks.addSample(peer.value(), startNanos, millis.longValue(), jump(self));
    versions.check(peer, self);
  }

  /**
   * The difference between the peer's wall clock and the time that it uses. Earlier versions have
   * none.
   */
  private static long jump(Map<String, Object> self) {
    return self.get("clock_jump_millis") instanceof Number jump ? jump.longValue() : 0;
  }

  /** Converts a response. Empty if the node is still starting, or if it is not a Gramme node. */
  static Optional<ProbeAnswer> read(Map<String, Object> self) {
    if (self.get("id") instanceof String id
        && self.get("start_count") instanceof Number starts
        && self.get("address") instanceof String address
        && AddressFromURIString.unapply(address).isDefined()
        && self.get("cluster_id") instanceof String clusterId
        && self.get("cluster_size") instanceof Number size
        && self.get("http") instanceof String http
        && self.get("directory") instanceof String directory
        && self.get("ring_epoch") instanceof Number epoch) {
      try {
        return Optional.of(
            new ProbeAnswer(
                new NodeId(id),
                starts.longValue(),
                address,
                clusterId,
                size.intValue(),
                http,
                directory,
                epoch.longValue(),
                self.get("ring_root") instanceof String root ? new RingId(root) : RingId.NONE,
                Introduction.readFormats(self),
                version(self),
                gone(self),
                mark(self),
                Boolean.TRUE.equals(self.get("emptied"))));
      } catch (IllegalArgumentException e) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  /** The version of the peer's program. Earlier versions do not send it. */
  private static String version(Map<String, Object> self) {
    return self.get("version") instanceof String text && text.matches("[-+.\\w]{1,32}") ? text : "";
  }

  /** The reap mark of the peer. Earlier versions have none. */
  private static ReapMark mark(Map<String, Object> self) {
    return self.get("reap_mark") instanceof Number stored
            && self.get("reap_mark_agreed") instanceof Number agreed
        ? new ReapMark(stored.longValue(), agreed.longValue())
        : ReapMark.UNKNOWN;
  }

  /** The removed addresses of the Pekko cluster. Earlier versions do not send them. */
  private static Set<String> gone(Map<String, Object> self) {
    return self.get("cluster_gone") instanceof List<?> addresses
        ? addresses.stream().map(String::valueOf).collect(Collectors.toSet())
        : Set.of();
  }
}
