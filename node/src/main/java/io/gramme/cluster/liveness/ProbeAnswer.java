package io.gramme.cluster.liveness;

import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.documents.NodeSelf;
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
 * @param ring the identity of that ring; {@link RingIdentity#NONE} if it has none
 * @param formats the formats that it uses
 * @param version the version of its program; empty for the first release
 * @param downAddresses addresses of earlier starts of any node that its cluster has not removed
 *     yet. A node with such an address cannot join
 * @param mark the highest reap mark of its disk
 * @param isEmptied whether it started without data, or has kept outdated data, and its peers have
 *     not repaired it yet
 * @param syncMark grows while its disk takes writes; 0 if it has none
 * @param startId see {@link NodeStart#idOf}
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
    RingIdentity ring,
    FormatVersions formats,
    String version,
    Set<String> downAddresses,
    ReapMark mark,
    boolean isEmptied,
    long syncMark,
    int startId) {

  /** The words by which the status recognizes this {@link #refusal}. */
  public static final String OF_ANOTHER_RING = " of another ring answers at ";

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
        RingIdentity.NONE,
        FormatVersions.OURS,
        BuildVersion.OURS.number(),
        Set.of(),
        ReapMark.NEW,
        false,
        0,
        NodeStart.NO_ID);
  }

  /**
   * The reason why this node is not a valid peer: it has another wire format or too old a version,
   * or it belongs to another ring and uses the address of a former peer.
   *
   * @param ofAsker the ring of the node that asks
   * @param writesFormat6 whether that node does
   */
  public Optional<String> refusal(RingIdentity ofAsker, boolean writesFormat6) {
    return ofAsker.excludes(ring)
        ? Optional.of(
            "a node %s%s%s (ring %s instead of %s)%s"
                .formatted(id, OF_ANOTHER_RING, http, ring, ofAsker, ring.remedyBeside(ofAsker)))
        : formats.refusal(id, version, writesFormat6);
  }

  /**
   * The ring that a response names.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static RingIdentity ringOf(NodeSelf node) {
    return new RingIdentity(
        node.ringRoot().map(RingId::new).orElse(RingId.NONE), node.ringFounders().orElse(""));
  }

  /** Whether this start of a node has sent the answer, and no other process with its id. */
  public boolean isFrom(NodeDescriptor node) {
    return id.equals(node.id())
        && startCount == node.startCount()
        && directoryId.equals(node.directoryId())
        && http.equals(node.http());
  }

  public boolean isInCluster() {
    return !clusterId.isEmpty();
  }
}
