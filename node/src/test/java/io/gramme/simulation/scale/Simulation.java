package io.gramme.simulation.scale;

import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.SimulatedRingNode;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.Timeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the nodes of one simulation share. */
final class Simulation {

  private final Timeline timeline = new Timeline();
  private final RandomSource random;
  private final Traffic traffic;
  private final SimulatedNetwork network;
  private final MessageSizes sizes;
  private final ClusterTimes times;
  private final ClusterMembers members;
  private final SimulatedRingNode.Merges merges = new SimulatedRingNode.Merges();
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final SortedMap<NodeId, ProbeAnswer> answers = new TreeMap<>();
  private final Map<RingId, Map<NodeId, List<Integer>>> gained = new HashMap<>();

  Simulation(int nodes, long seed, MessageSizes sizes) {
    this.random = new RandomSource(seed);
    this.traffic = new Traffic(nodes);
    this.network = new SimulatedNetwork(timeline, random.split(), traffic);
    this.sizes = sizes;
    this.times = sizes.clusterTimes();
    this.members = new ClusterMembers(nodes);
  }

  int size() {
    return members.size();
  }

  Timeline timeline() {
    return timeline;
  }

  RandomSource random() {
    return random;
  }

  Traffic traffic() {
    return traffic;
  }

  SimulatedNetwork network() {
    return network;
  }

  MessageSizes sizes() {
    return sizes;
  }

  ClusterTimes times() {
    return times;
  }

  ClusterMembers members() {
    return members;
  }

  SimulatedRingNode.Merges merges() {
    return merges;
  }

  List<SimulatedNode> nodes() {
    return nodes;
  }

  /** The answers of all nodes to probes. */
  SortedMap<NodeId, ProbeAnswer> answers() {
    if (answers.isEmpty()) for (SimulatedNode node : nodes) answers.put(node.id(), node.answer());
    return answers;
  }

  /** The partitions that a node gains by a ring version. */
  List<Integer> gained(Ring ring, NodeId node) {
    return gained
        .computeIfAbsent(
            ring.id(),
            id -> {
              Map<NodeId, List<Integer>> byNode = new HashMap<>();
              for (int p = 0; p < ring.partitions(); p++)
                for (var gaining : ring.gaining(p))
                  byNode.computeIfAbsent(gaining, it -> new ArrayList<>()).add(p);
              return byNode;
            })
        .getOrDefault(node, List.of());
  }
}
