package io.gramme.cluster.liveness;

import io.gramme.core.model.Excerpt;
import java.util.Comparator;

/**
 * The address of a node at one of its starts. Of two addresses of a node, all nodes use the greater
 * one, which is from the later start.
 *
 * @param startCount the number of the start
 * @param directoryId the id of the data directory
 * @param http the HTTP address for other nodes, {@code host:port}
 */
public record NodeAddress(long startCount, String directoryId, String http)
    implements Comparable<NodeAddress> {

  private static final int MAX_CHARACTERS = 300;

  /** No directory has this id. */
  private static final String OF_EARLIER_HISTORY = "0".repeat(16);

  private static final Comparator<NodeAddress> ORDER =
      Comparator.comparingLong(NodeAddress::startCount)
          .thenComparing(NodeAddress::directoryId)
          .thenComparing(NodeAddress::http);

  /** Rejects values that no node sends. */
  public NodeAddress {
    if (startCount < 0)
      throw new IllegalArgumentException("start count " + startCount + " is negative");
    if (http.isEmpty() || http.length() > MAX_CHARACTERS || directoryId.length() > MAX_CHARACTERS)
      throw new IllegalArgumentException(
          "'" + new Excerpt(http) + "' is not an address; expected host:port");
  }

  /** This address in a restored ring. Each start of the node in that ring is later. */
  public NodeAddress inherited() {
    return new NodeAddress(1, OF_EARLIER_HISTORY, http);
  }

  /** Whether the node had this address before a restore, and has not been seen since. */
  public boolean isInherited() {
    return directoryId.equals(OF_EARLIER_HISTORY);
  }

  /** Whether both have the same directory and HTTP address, regardless of the start. */
  public boolean hasSameEndpointAs(NodeAddress other) {
    return directoryId.equals(other.directoryId) && http.equals(other.http);
  }

  @Override
  public int compareTo(NodeAddress other) {
    return ORDER.compare(this, other);
  }
}
