package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.RingVersion;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The addresses that one node of a simulated ring stores, by the rules of the product. */
public final class SimulatedAddresses {

  private RingState state;

  /** The addresses of a new ring. */
  public SimulatedAddresses(RingVersion first, Collection<NodeDescriptor> founders) {
    AddressBook addresses = AddressBook.EMPTY;
    for (NodeDescriptor founder : founders)
      addresses = addresses.with(founder.id(), founder.address());
    merge(RingDelta.about(first.id()).with(first).with(addresses), RingState.BLANK);
  }

  private void merge(RingDelta delta, RingState before) {
    state = before.merge(delta);
  }

  /** Whether probes for a node go to an address. */
  public boolean isAt(NodeId node, String http) {
    return state.addresses().of(node).filter(it -> it.http().equals(http)).isPresent();
  }

  /** Whether the current address of a node is stored. */
  public boolean has(NodeDescriptor node) {
    return state.addresses().of(node.id()).filter(node.address()::equals).isPresent();
  }

  /** The addresses at which the node searches for unreachable members; empty if there are none. */
  public List<String> searchAddresses(
      NodeDescriptor self, List<String> seeds, Collection<NodeId> reached) {
    Peers peers =
        new Peers(
            reached.stream()
                .collect(Collectors.toMap(id -> id, id -> new Peers.Peer(id, "", true))));
    return new SearchRules(self, seeds).addressesOfMovedMembers(state, peers);
  }

  /**
   * Receives the introduction of another node.
   *
   * @param answering returns the nodes that answer at an address
   */
  public void meet(
      NodeDescriptor self, NodeDescriptor other, Function<String, List<NodeDescriptor>> answering) {
    RingRules rules = new RingRules(self);
    AddressBook.IdentityCheck check = rules.checkIdentity(state, other);
    boolean isAccepted =
        check instanceof AddressBook.Accepted
            || check instanceof AddressBook.Moved moved
                && answering.apply(moved.known().http()).stream()
                    .noneMatch(node -> moved.isStillRunning(other, answer(node)));
    if (isAccepted) merge(rules.withAddress(state, other).delta(), state);
  }

  private static ProbeAnswer answer(NodeDescriptor node) {
    return new ProbeAnswer(
        node.id(),
        node.startCount(),
        "",
        "",
        0,
        node.http(),
        node.directoryId(),
        1,
        RingIdentity.NONE,
        FormatVersions.OURS,
        BuildVersion.OURS.number(),
        Set.of(),
        ReapMark.NEW,
        false,
        0,
        0);
  }

  /** Synchronizes two nodes. */
  public void gossip(SimulatedAddresses other) {
    if (state.addresses().equals(other.state.addresses())) return;
    merge(other.state.everything(), state);
    other.merge(state.everything(), other.state);
  }
}
