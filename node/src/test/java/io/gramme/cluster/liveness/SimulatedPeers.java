package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/** The peers of a simulated node, by the decisions of {@link PeerMonitor}. */
public final class SimulatedPeers {

  private final Function<PeerAddresses.Entry, ClusterReport> reports;
  private PeerTable table = PeerTable.NONE;
  private int turn;

  /**
   * @param self the id of the node
   * @param reports returns what the cluster reports about the actors at an address
   */
  public SimulatedPeers(NodeId self, Function<String, ClusterReport> reports) {
    this.turn = self.hashCode();
    this.reports = entry -> reports.apply(entry.address());
  }

  /** Sets the nodes to probe. */
  public void follow(PeerEndpoints endpoints) {
    if (!endpoints.equals(table.endpoints())) table = table.withEndpoints(endpoints);
  }

  /**
   * Adds members of the cluster.
   *
   * @param answers the last answers of all nodes to earlier probes; not copied
   */
  public void reported(Map<NodeId, String> addresses, SortedMap<NodeId, ProbeAnswer> answers) {
    Map<NodeId, PeerAddresses.Entry> known = new HashMap<>(table.addresses().byId());
    addresses.forEach((id, address) -> {
      if (table.endpoints().of(id).isPresent())
        known.putIfAbsent(id, PeerAddresses.Entry.reported(address, RingPaths.DIRECT, 1));
    });
    table = new PeerTable(table.endpoints(), new PeerAddresses(known), answers, false);
  }

  /** The nodes to probe in the next round. */
  public Set<NodeId> due(long nowMillis) {
    return table.nodesToProbe(turn++, true, reports, nowMillis).keySet();
  }

  /** Whether this node probes a node that has probed it. */
  public boolean probesBack(NodeId asker, long nowMillis) {
    return table.endpointToProbeBack(asker, "", reports, nowMillis).isPresent();
  }

  /** Ends a round of probes. */
  public void answered(Set<NodeId> asked, Collection<ProbeAnswer> answers, long nowMillis) {
    Set<NodeId> silent = new HashSet<>(asked);
    for (ProbeAnswer answer : answers) {
      String http = table.endpoints().of(answer.id()).orElse("");
      table = table.answered(new Probed(answer.id(), http, answer), nowMillis);
      silent.remove(answer.id());
    }
    table = table.missed(asked, silent);
  }

  public Peers peers(long nowMillis) {
    table = table.after(reports, nowMillis);
    return table.peers(reports, nowMillis);
  }
}
