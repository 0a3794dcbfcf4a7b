package io.gramme.cluster.liveness;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.documents.NodeIdentity;
import java.util.Optional;

/**
 * A node's description of itself for other nodes.
 *
 * @param id the node
 * @param capacity in percent of an ordinary machine
 * @param zone the failure zone; empty if not configured
 * @param http the HTTP address for other nodes, {@code host:port}
 * @param directoryId the id of the data directory
 * @param startCount how often that directory was opened
 */
public record NodeDescriptor(
    NodeId id, int capacity, String zone, String http, String directoryId, long startCount) {

  /** Rejects invalid members and addresses. */
  public NodeDescriptor {
    new Member(id, capacity, zone);
    new NodeAddress(startCount, directoryId, http);
  }

  /**
   * The descriptor that another node has sent; empty if it is invalid. The check is strict because
   * the journals and logs of all nodes store it.
   */
  public static Optional<NodeDescriptor> of(NodeIdentity sent) {
    if (!isPrintable(sent.http()) || !isPrintable(sent.directory())) return Optional.empty();
    try {
      return Optional.of(
          new NodeDescriptor(
              new NodeId(sent.id()),
              sent.capacity(),
              sent.zone(),
              sent.http(),
              sent.directory(),
              sent.startCount()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static boolean isPrintable(String text) {
    return text.chars().allMatch(c -> c > ' ' && c < 0x7f);
  }

  /** The same values as a document. */
  public NodeIdentity document() {
    return new NodeIdentity(id.value(), capacity, zone, http, directoryId, startCount);
  }

  /** This node as a member of a ring. */
  public Member member() {
    return new Member(id, capacity, zone);
  }

  /** The address of this start. */
  public NodeAddress address() {
    return new NodeAddress(startCount, directoryId, http);
  }
}
