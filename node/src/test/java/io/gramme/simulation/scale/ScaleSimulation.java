package io.gramme.simulation.scale;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.cluster.ringstate.SimulatedRingNode;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.simulation.Timeline;
import io.gramme.simulation.scale.Traffic.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Runs one ring: a node joins, the ring is steady for a while, and a rack fails and returns. It
 * measures the traffic, and the times until all nodes know of each change.
 */
final class ScaleSimulation {

  private static final int REPLICAS = 3;
  private static final int PARTITIONS_PER_NODE = 16;
  private static final int NODES_PER_RACK = 20;
  private static final int START_MILLIS = 3_000;
  private static final int STAGED_MILLIS = 3_000;
  private static final int STEP_MILLIS = 100;
  private static final int MAX_MILLIS = 60_000;
  private static final int STEADY_SECONDS = 10;
  private static final int FAILED_SECONDS = 5;

  /**
   * The messages that a node sends per second.
   *
   * @param most of the node that sends most
   */
  record Rates(Map<Kind, Double> messages, Map<Kind, Double> bytes, double most, int unreachable) {

    double allMessages() {
      return messages.values().stream().mapToDouble(each -> each).sum();
    }

    double allBytes() {
      return bytes.values().stream().mapToDouble(each -> each).sum();
    }
  }

  /**
   * The results of one ring.
   *
   * @param steady the traffic while nothing changes
   * @param planMillis the real time to compute the plan of the join
   * @param joinKnownMillis until all nodes have the ring with the new node
   * @param joinDoneMillis until all transfers have ended
   * @param joinBytes that a node sends for the join
   * @param rackLostMillis until all other nodes treat the nodes of a failed rack as unreachable
   * @param failed the traffic while the rack is away
   * @param rackBackMillis until all nodes reach all others again
   */
  record Result(
      int nodes,
      Rates steady,
      long planMillis,
      long joinKnownMillis,
      long joinDoneMillis,
      double joinMessages,
      double joinBytes,
      long rackLostMillis,
      Rates failed,
      long rackBackMillis,
      RingState ring) {}

  private final int size;
  private final Simulation simulation;
  private final Timeline timeline;
  private final List<SimulatedNode> nodes;

  private ScaleSimulation(int size, long seed, MessageSizes sizes) {
    this.size = size;
    this.simulation = new Simulation(size, seed, sizes);
    this.timeline = simulation.timeline();
    this.nodes = simulation.nodes();
  }

  /**
   * Runs a ring.
   *
   * @param size the number of nodes, at least 4
   */
  static Result run(int size, long seed, MessageSizes sizes) {
    return new ScaleSimulation(size, seed, sizes).run();
  }

  private Result run() {
    List<NodeDescriptor> members =
        IntStream.range(0, size - 1).mapToObj(SimulatedNode::descriptor).toList();
    int partitions = Integer.highestOneBit(size * PARTITIONS_PER_NODE);
    RingState founded = SimulatedRingNode.found(members, partitions, REPLICAS);
    for (int i = 0; i < size; i++)
      nodes.add(new SimulatedNode(i, i < size - 1 ? founded : RingState.BLANK, simulation));
    nodes.forEach(SimulatedNode::start);
    pass(START_MILLIS);

    NodeDescriptor newcomer = SimulatedNode.descriptor(size - 1);
    nodes.get(0).ring().stageJoin(newcomer, timeline.nowMillis());
    pass(STAGED_MILLIS);
    simulation.traffic().reset();
    long startNanos = System.nanoTime();
    RingId joined = nodes.get(0).ring().commit(timeline.nowMillis());
    long planMillis = (System.nanoTime() - startNanos) / 1_000_000;
    long start = timeline.nowMillis();
    long joinKnown = until(() -> nodes.stream().allMatch(node -> hasRing(node, joined)));
    until(() -> nodes.stream().allMatch(ScaleSimulation::isSettled));
    long joinDone = timeline.nowMillis() - start;
    double joinMessages = (double) simulation.traffic().messages(Kind.RING) / size;
    double joinBytes = (double) simulation.traffic().bytes(Kind.RING) / size;
    until(() -> nodes.stream().allMatch(node -> node.reachableCount() == size - 1));
    pass(STAGED_MILLIS);

    Rates steady = measure(STEADY_SECONDS);
    BitSet rack = new BitSet();
    rack.set(1, 1 + Math.max(1, Math.min(NODES_PER_RACK, size / 10)));
    simulation.network().fail(rack);
    long rackLost = until(() -> isLost(rack));
    Rates failed = measure(FAILED_SECONDS);
    simulation.network().fail(new BitSet());
    long rackBack = until(() -> nodes.stream().allMatch(node -> node.reachableCount() == size - 1));
    return new Result(
        size,
        steady,
        planMillis,
        joinKnown,
        joinDone,
        joinMessages,
        joinBytes,
        rackLost,
        failed,
        rackBack,
        nodes.get(0).ring().state());
  }

  private void pass(int millis) {
    timeline.runUntil(timeline.nowMillis() + millis);
  }

  /** Runs until a condition holds. Returns how long it took, or -1 if it takes too long. */
  private long until(BooleanSupplier condition) {
    long start = timeline.nowMillis();
    while (!condition.getAsBoolean()) {
      if (timeline.nowMillis() - start > MAX_MILLIS) return -1;
      pass(STEP_MILLIS);
    }
    return timeline.nowMillis() - start;
  }

  private Rates measure(int seconds) {
    Traffic traffic = simulation.traffic();
    traffic.reset();
    pass(seconds * 1_000);
    Map<Kind, Double> messages = new EnumMap<>(Kind.class);
    Map<Kind, Double> bytes = new EnumMap<>(Kind.class);
    for (Kind kind : Kind.values()) {
      messages.put(kind, (double) traffic.messages(kind) / size / seconds);
      bytes.put(kind, (double) traffic.bytes(kind) / size / seconds);
    }
    int unreachable = nodes.stream().mapToInt(node -> size - 1 - node.reachableCount()).sum();
    return new Rates(messages, bytes, (double) traffic.mostOfOneNode() / seconds, unreachable);
  }

  private static boolean hasRing(SimulatedNode node, RingId id) {
    return node.ring().state().ring().map(Ring::id).filter(id::equals).isPresent();
  }

  private static boolean isSettled(SimulatedNode node) {
    return node.ring().state().ring().filter(Ring::isSettled).isPresent();
  }

  private boolean isLost(BitSet rack) {
    List<SimulatedNode> lost = new ArrayList<>();
    rack.stream().forEach(index -> lost.add(nodes.get(index)));
    return nodes.stream()
        .filter(node -> !lost.contains(node))
        .allMatch(node -> lost.stream().noneMatch(other -> node.reaches(other.id())));
  }
}
