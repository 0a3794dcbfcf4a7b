package io.gramme.request.coordination.write;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.WritePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Real read and write rounds of one key, on one thread and from one seed. There is no clock: the
 * seed decides when a timeout passes. A subclass supplies the replicas, the faults and the checks.
 */
abstract class RoundSimulation {

  /** Receives the response of a replica or a hint buffer. */
  record Response(Consumer<LocalRecord> stored, Consumer<Reason> refused) {
    static final Response IGNORED = new Response(stored -> {}, why -> {});
  }

  /**
   * Identifies a hint.
   *
   * @param isCounted whether a fallback stores it; a local hint does not count toward the quorum
   */
  record HintName(NodeId node, NodeId primary, boolean isCounted) {}

  final Random random;
  final SimulatedNetwork network;
  final List<Version> acknowledged = new ArrayList<>();
  final List<SimulatedWrite> writes = new ArrayList<>();
  final List<SimulatedRead> reads = new ArrayList<>();
  final List<VersionVector> contexts = new ArrayList<>(List.of(VersionVector.EMPTY));
  final List<String> log = new ArrayList<>();

  RoundSimulation(long seed) {
    random = new Random(seed);
    network = new SimulatedNetwork(random);
  }

  abstract RecordRules rules();

  /** The nodes that a node may ask. */
  abstract Reach reach(NodeId node);

  abstract Siblings storedAt(NodeId node);

  /** Whether the "not found" of a replica is reliable. */
  abstract boolean isVerified(NodeId node);

  /** The versions of all hints on a node, as a read of a fallback returns them. */
  abstract Siblings hintsAt(NodeId node);

  abstract void createVersion(
      NodeId node, WritePlan plan, Durability durability, Response response);

  abstract void createHintedVersion(
      HintName hint, WritePlan plan, Durability durability, Response response);

  abstract void merge(NodeId node, Siblings siblings, Durability durability, Response response);

  abstract void storeHint(
      HintName hint, Siblings siblings, Durability durability, Response response);

  abstract void requireRepair(NodeId primary);

  /** Checks a version that a coordinator acknowledges with these siblings. */
  abstract void checkAcknowledged(WritePlan plan, Version version, Siblings returned);

  /**
   * Checks the result of a read.
   *
   * @param earlier versions that were acknowledged before it began
   */
  abstract void checkRead(ReadPlan plan, Siblings read, List<Version> earlier);

  /** Begins the write of a client. */
  void write(NodeId node, WritePlan plan, String fastest) {
    List<NodeId> candidates =
        CoordinatorChoice.candidates(plan, node, fastest, Set.of(), reach(node));
    new SimulatedWrite(this, node, plan, candidates, (outcome, version) -> {}, false).begin();
  }

  /** Ends the process of a node, with its requests. */
  void stop(NodeId node) {
    network.stop(node);
    writesAt(node).forEach(SimulatedWrite::stop);
    readsAt(node).forEach(SimulatedRead::stop);
  }

  List<SimulatedWrite> writesAt(NodeId node) {
    return writes.stream().filter(write -> write.coordinator.equals(node)).toList();
  }

  List<SimulatedRead> readsAt(NodeId node) {
    return reads.stream().filter(read -> read.coordinator.equals(node)).toList();
  }

  <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
