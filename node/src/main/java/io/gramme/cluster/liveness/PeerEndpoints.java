package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingIdentity;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The nodes to probe and their HTTP addresses, from the ring and the address book.
 *
 * @param identity of the ring; {@link RingIdentity#NONE} if there is none
 * @param epoch of the current ring; 0 if there is none
 * @param members the number of participants of the ring, with this node if it is one
 * @param participants the addresses of the other participants
 * @param guests the addresses of known nodes that do not participate yet
 * @param mayJoin whether this node may join a Pekko cluster: it participates in the ring, and no
 *     peer rejects it
 */
public record PeerEndpoints(
    RingIdentity identity,
    long epoch,
    int members,
    Map<NodeId, String> participants,
    Map<NodeId, String> guests,
    boolean mayJoin) {

  /** The value for a node without a ring. */
  public static final PeerEndpoints NONE =
      new PeerEndpoints(RingIdentity.NONE, 0, 0, Map.of(), Map.of(), false);

  /** Sorts the nodes, because {@link PeerTable} probes them in this order. */
  public PeerEndpoints {
    participants = Collections.unmodifiableSortedMap(new TreeMap<>(participants));
    guests = Collections.unmodifiableSortedMap(new TreeMap<>(guests));
  }

  /** The HTTP address of a node, if it is one of those to probe. */
  public Optional<String> of(NodeId id) {
    String known = participants.get(id);
    return Optional.ofNullable(known == null ? guests.get(id) : known);
  }
}
