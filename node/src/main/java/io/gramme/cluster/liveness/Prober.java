package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Sends the probes of one node.
 *
 * @param self the node that asks
 */
record Prober(NodeId self, PeerProbe probe) {

  /**
   * Probes one node at its HTTP address.
   *
   * @param ring that of this node
   */
  CompletableFuture<Optional<Probed>> one(NodeId node, String http, RingIdentity ring) {
    return probe
        .probe(http, self, answer -> answer.id().equals(node) && !ring.excludes(answer.ring()))
        .thenApply(answer -> answer.map(it -> new Probed(node, http, it)))
        .toCompletableFuture();
  }

  /** Probes several nodes at once. The result omits each node whose probe has failed. */
  CompletionStage<List<Probed>> all(Map<NodeId, String> nodes, RingIdentity ring) {
    List<CompletableFuture<Optional<Probed>>> probes = new ArrayList<>();
    nodes.forEach((node, http) -> probes.add(one(node, http, ring)));
    return CompletableFuture.allOf(probes.toArray(CompletableFuture[]::new))
        .handle((done, failure) ->
            probes.stream()
                .filter(each -> !each.isCompletedExceptionally())
                .flatMap(each -> each.join().stream())
                .toList());
  }
}
