package io.gramme.request.coordination;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.TransferMark;
import io.gramme.core.ring.TransferMarks;
import io.gramme.request.coordination.TransferSimulation.Fault;
import io.gramme.request.coordination.TransferSimulation.Node;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The transfer to one new replica. It compares with all old replicas, marks itself ready, fences
 * the old replicas, compares again and marks itself complete. Requests without a response are
 * repeated.
 */
final class SimulatedTransfer {

  private enum Phase {
    COMPARING,
    READY,
    FENCING,
    CONFIRMING,
    COMPLETE
  }

  private final TransferSimulation simulation;
  private final Node node;
  private final int life;
  private final Set<NodeId> done = new HashSet<>();
  private Phase phase = Phase.COMPARING;

  SimulatedTransfer(TransferSimulation simulation, Node node) {
    this.simulation = simulation;
    this.node = node;
    life = node.life;
  }

  /** Tries the next step again. */
  void advance() {
    if (node.ring.stage(simulation.partition) == Stage.SETTLED) return;
    switch (phase) {
      case COMPARING -> compare(TransferMark.READY, Phase.READY);
      case READY -> {
        if (node.ring.stage(simulation.partition) == Stage.JOINT) enter(Phase.FENCING);
      }
      case FENCING -> fence();
      case CONFIRMING -> compare(TransferMark.COMPLETE, Phase.COMPLETE);
      case COMPLETE -> {}
    }
  }

  private void enter(Phase next) {
    phase = next;
    done.clear();
  }

  private void compare(TransferMark mark, Phase next) {
    List<NodeId> others =
        simulation.oldReplicas(node.ring).stream().filter(id -> !id.equals(node.id)).toList();
    boolean skipsComparison =
        mark == TransferMark.COMPLETE && simulation.fault == Fault.NO_COMPARISON;
    if (done.containsAll(others) || skipsComparison) {
      enter(next);
      set(mark);
    } else {
      others.stream().filter(id -> !done.contains(id)).forEach(this::compareWith);
    }
  }

  private void compareWith(NodeId id) {
    Node other = simulation.node(id);
    Phase asked = phase;
    simulation.network.send(
        node.id,
        other.id,
        () -> {
          Siblings found = other.record.siblings();
          simulation.network.send(
              other.id,
              node.id,
              () -> {
                TransferSimulation.merge(node, found);
                if (phase == asked && life == node.life) done.add(id);
              });
        });
  }

  private void fence() {
    List<NodeId> old = simulation.oldReplicas(node.ring);
    if (done.containsAll(old) || simulation.fault == Fault.NO_FENCE) {
      enter(Phase.CONFIRMING);
    } else {
      old.stream().filter(id -> !done.contains(id)).forEach(this::fence);
    }
  }

  private void fence(NodeId id) {
    Node other = simulation.node(id);
    long stamp = node.ring.stamp(simulation.partition);
    simulation.network.send(
        node.id,
        other.id,
        () -> {
          if (!other.fences.raise(simulation.partition, stamp)) return;
          simulation.network.send(
              other.id,
              node.id,
              () -> {
                if (phase == Phase.FENCING && life == node.life) done.add(id);
              });
        });
  }

  private void set(TransferMark mark) {
    node.isVerified = true;
    Ring ring = node.ring;
    TransferMarks marks = ring.marks().with(simulation.partition, node.id, mark);
    simulation.merge(node, ring.with(marks));
  }
}
