package io.gramme.service;

import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.documents.NodeSelf;
import java.util.Optional;

/**
 * The description of a node for other nodes.
 *
 * @param descriptor id, capacity, zone and addresses of the node
 * @param ringEpoch epoch of its ring, 0 for none
 * @param formats versions of its messages and files
 * @param version of its program
 */
public record Introduction(
    NodeDescriptor descriptor, long ringEpoch, FormatVersions formats, String version) {

  /** The introduction of a node; empty if it is invalid, or if the node has not read its ring. */
  public static Optional<Introduction> of(NodeSelf node) {
    if (node.ringEpoch().isEmpty()) return Optional.empty();
    return NodeDescriptor.of(node.identity())
        .map(it ->
            new Introduction(it, node.ringEpoch().get(), FormatVersions.of(node), node.version()));
  }
}
