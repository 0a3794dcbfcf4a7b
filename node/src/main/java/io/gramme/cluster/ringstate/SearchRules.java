package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides at which addresses the {@link MemberSearch} of a member asks.
 *
 * @param self this node
 * @param seeds {@code host:port} of each
 */
record SearchRules(NodeDescriptor self, List<String> seeds) {

  /**
   * The addresses at which this node searches for unreachable members, which may have moved. These
   * are the seeds, and this node's own earlier address, because two nodes may have exchanged
   * theirs. No member finds a node that has moved, so without seeds it also asks at the addresses
   * of all others. So does a node that uses no peer: while it compares an old disk, it receives the
   * present ring in no other way.
   */
  List<String> addressesOfMovedMembers(RingState state, Peers peers) {
    if (others(state).allMatch(peers::isReachable)) return List.of();
    Set<String> addresses = new LinkedHashSet<>(seeds);
    state.addresses().of(self.id()).map(NodeAddress::http).ifPresent(addresses::add);
    if (peers.byId().isEmpty() || seeds.isEmpty() && !addresses.contains(self.http()))
      state.addresses().entries().values().forEach(known -> addresses.add(known.http()));
    addresses.remove(self.http());
    return List.copyOf(addresses);
  }

  /**
   * The addresses of the members whose ring may lack this node. They refuse its gossip, so it has
   * to fetch that ring. A removal shows as a later epoch in their answers. The end of a leave has
   * no epoch of its own, and shows only as their silence.
   */
  List<String> addressesOfLaterRing(
      RingState state, Collection<ProbeAnswer> answers, Peers peers, PeerAcceptance acceptance) {
    if (state.ring().isEmpty()) return List.of();
    Ring ring = state.ring().get();
    Set<NodeId> later =
        answers.stream()
            .filter(it -> it.ringEpoch() > ring.version().epoch())
            .filter(it -> !state.identity().excludes(it.ring()))
            .map(ProbeAnswer::id)
            .collect(Collectors.toSet());
    boolean isLeaving = ring.isLeaving(self.id());
    Predicate<NodeId> isSilent = id -> !peers.isReachable(id) || acceptance.needsIntroduction(id);
    return others(state)
        .filter(id -> later.contains(id) || isLeaving && isSilent.test(id))
        .flatMap(id -> state.addresses().of(id).stream())
        .map(NodeAddress::http)
        .sorted()
        .toList();
  }

  private Stream<NodeId> others(RingState state) {
    return state.ring().stream()
        .flatMap(ring -> ring.participants().stream())
        .filter(id -> !id.equals(self.id()));
  }
}
