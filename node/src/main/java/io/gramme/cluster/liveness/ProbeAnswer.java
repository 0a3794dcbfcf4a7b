package io.gramme.cluster.liveness;

import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.Feature;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingId;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * The answer of a node to a probe.
 *
 * @param id the node
 * @param startCount increases with each start
 * @param address of its actors, {@code pekko://system@host:port}
 * @param clusterId the Pekko cluster of the node; empty if it is in none
 * @param clusterSize the number of reachable members of that cluster, with the node itself
 * @param http the HTTP address for other nodes, {@code host:port}
 * @param directoryId the id of its data directory
 * @param ringEpoch the epoch of its current ring; 0 if it has none
 * @param ringRoot the first version of that ring; {@link RingId#NONE} if it has none, or if an
 *     earlier version of Gramme sent the answer
 * @param formats the formats that it uses
 * @param version the version of its program; empty if an earlier version of Gramme sent the answer
 * @param downAddresses addresses of earlier starts of any node that its cluster has not removed
 *     yet. A node with such an address cannot join
 * @param mark the highest reap mark of its disk
 * @param isEmptied whether it started without data and its peers have not restored it yet
 */
public record ProbeAnswer(
    NodeId id,
    long startCount,
    String address,
    String clusterId,
    int clusterSize,
    String http,
    String directoryId,
    long ringEpoch,
    RingId ringRoot,
    FormatVersions formats,
    String version,
    Set<String> downAddresses,
    ReapMark mark,
    boolean isEmptied) {

  public ProbeAnswer {
    downAddresses = Set.copyOf(downAddresses);
  }

  /** The answer of a node of this version, without data on its ring and disk. */
  public ProbeAnswer(
      NodeId id, long startCount, String address, String clusterId, int clusterSize) {
    this(
        id,
        startCount,
        address,
        clusterId,
        clusterSize,
        "",
        "",
        0,
        RingId.NONE,
        FormatVersions.OURS,
        BuildVersion.OURS.number(),
        Set.of(),
        ReapMark.UNKNOWN,
        false);
  }

  /**
   * The reason why this node is not a valid peer: it has another wire format, or it belongs to
   * another ring and uses the address of a former peer.
   *
   * @param root of the ring of the node that asks; {@link RingId#NONE} if it has none
   * @param ours the formats of the node that asks
   */
  public Optional<String> refusal(RingId root, FormatVersions ours) {
    return isOfAnotherRing(root)
        ? Optional.of("a node " + id + " of another ring answers at " + http)
        : formats.refusal(id, ours);
  }

  /**
   * Whether both nodes have a ring, and these differ.
   *
   * @param root of the ring of the node that asks; {@link RingId#NONE} if it has none
   */
  public boolean isOfAnotherRing(RingId root) {
    return !root.equals(RingId.NONE) && !ringRoot.equals(RingId.NONE) && !ringRoot.equals(root);
  }

  /** Whether this start of a node has sent the answer, and no other process with its id. */
  public boolean isFrom(NodeDescriptor node) {
    return id.equals(node.id())
        && startCount == node.startCount()
        && directoryId.equals(node.directoryId())
        && http.equals(node.http());
  }

  /** The features of the node that this version has too. */
  Set<Feature> features() {
    Set<Feature> features = EnumSet.allOf(Feature.class);
    features.removeIf(feature -> !formats.supports(feature));
    if (mark.isKnown()) features.add(Feature.REAP_MARKS);
    return features;
  }

  public boolean isInCluster() {
    return !clusterId.isEmpty();
  }
}
