package io.gramme.simulation;

import io.gramme.cluster.liveness.DiskCheck;
import io.gramme.cluster.liveness.PeerEndpoints;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.request.coordination.Reach;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** One process's view of the reachable peers. It is late and sometimes wrong. */
final class PeerView {

  private static final long PROBE_EVERY_MILLIS = 400;

  /** The time without a response after which a peer is unreachable. */
  static final long TIMEOUT_MILLIS = 2_000;

  /** The time for which an unreachable peer is suspected, before it counts as down. */
  static final long SUSPICION_MILLIS = 3_000;

  private final NodeProcess process;
  private final DiskCheck check;
  private final PeerEndpoints others;
  private final TreeSet<NodeId> reachable = new TreeSet<>();
  private final TreeMap<NodeId, Long> suspectedSince = new TreeMap<>();
  private final TreeMap<NodeId, Long> lastAnswers = new TreeMap<>();
  private int turn;

  PeerView(NodeProcess process) {
    this.process = process;
    this.check = new DiskCheck(process.id(), process.machine());
    Map<NodeId, String> addresses = new HashMap<>();
    for (NodeId node : process.cluster().scenario().nodes()) addresses.put(node, node + ":8098");
    addresses.remove(process.id());
    this.others =
        new PeerEndpoints(RingId.NONE, 1, addresses.size() + 1, addresses, Map.of(), true);
    reachable.add(process.id());
  }

  void begin() {
    probe();
  }

  Set<NodeId> reachable() {
    return reachable;
  }

  Reach reach() {
    boolean areIgnored = process.has(PlantedFault.IGNORE_SUSPECTED_NODES);
    return new Reach(reachable, areIgnored ? Set.of() : suspectedSince.keySet());
  }

  private void probe() {
    long now = process.cluster().timeline().nowMillis();
    List<Machine> answering = new ArrayList<>();
    for (String address : process.machine().addresses().addresses())
      process.cluster().answering(process.id(), address).ifPresent(answering::add);
    answering.removeIf(peer -> peer == process.machine());
    boolean areAllCurrent = process.has(PlantedFault.OUTDATED_DISK_COUNTS);
    List<ProbeAnswer> answers = answering.stream().map(Machine::probeAnswer).toList();
    if (!areAllCurrent && !check.mayUsePeers(answers, others)) return;
    for (int i = 0; i < answers.size(); i++)
      if (areAllCurrent || !check.isOutdated(answers.get(i), others))
        onAnswer(answering.get(i), now);
    for (NodeId peer : process.cluster().scenario().nodes()) {
      if (now - lastAnswers.getOrDefault(peer, 0L) > TIMEOUT_MILLIS) lose(peer);
    }
    if (reachable.size() < process.cluster().scenario().nodes().size()) search();
    process.after(PROBE_EVERY_MILLIS, this::probe);
  }

  /** Identifies a peer by its response, whatever its address is. */
  private void onAnswer(Machine peer, long now) {
    lastAnswers.put(peer.id(), now);
    Machine here = process.machine();
    if (!peer.addresses().has(here.descriptor())) introduce(here, peer);
    peer.addresses().gossip(here.addresses());
    suspectedSince.remove(peer.id());
    if (reachable.add(peer.id())) process.onFound(peer.id());
  }

  private void introduce(Machine newcomer, Machine to) {
    to.addresses()
        .meet(
            to.descriptor(),
            newcomer.descriptor(),
            address ->
                process.cluster().answering(to.id(), address).stream()
                    .map(Machine::descriptor)
                    .toList());
  }

  /** Asks the seeds in turn for missing members. */
  private void search() {
    if (process.has(PlantedFault.ASK_NO_SEEDS)) return;
    Machine here = process.machine();
    List<String> addresses =
        here.addresses().searchAddresses(here.descriptor(), here.seeds(), reachable);
    if (addresses.isEmpty()) return;
    process
        .cluster()
        .answering(process.id(), addresses.get(turn++ % addresses.size()))
        .filter(peer -> peer != here && !here.addresses().has(peer.descriptor()))
        .ifPresent(peer -> introduce(peer, here));
  }

  /** Marks a peer as unreachable, correctly or not. If it does not respond, it counts as down. */
  void lose(NodeId peer) {
    if (peer.equals(process.id()) || !reachable.remove(peer)) return;
    long now = process.cluster().timeline().nowMillis();
    suspectedSince.put(peer, now);
    process.onSuspected(peer);
    process.after(
        SUSPICION_MILLIS,
        () -> {
          if (suspectedSince.remove(peer, now)) process.onLost(peer);
        });
  }
}
