package io.gramme.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.causality.Dot;
import io.gramme.causality.LocalRecord;
import io.gramme.causality.Siblings;
import io.gramme.causality.Version;
import io.gramme.causality.WriteIdentity;
import io.gramme.machine.Step;
import io.gramme.model.Durability;
import io.gramme.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A real {@link WriteRound} on a node of a {@link CoordinationSimulation}. */
final class SimulatedWrite implements WriteEffect.Shell {

  /** Receives the outcome of a forwarded write. */
  interface Callback {
    void onAnswer(WriteOutcome outcome, Optional<Version> version);
  }

  final NodeId primary;
  final List<WriteOutcome> outcomes = new ArrayList<>();
  final List<NodeId> attempted = new ArrayList<>();

  private final CoordinationSimulation simulation;
  private final boolean isForwarded;
  private final Callback callback;

  /** The version that this node created and its round replicates. */
  Optional<Version> replicated = Optional.empty();

  private Optional<Version> version = Optional.empty();

  /** The version of the coordinator whose response is being processed. */
  private Optional<Version> createdByOther = Optional.empty();

  private WritePlan plan;
  private List<NodeId> candidates;
  private WriteRound round;
  private boolean isStopped;

  SimulatedWrite(
      CoordinationSimulation simulation, NodeId primary, boolean isForwarded, Callback callback) {
    this.simulation = simulation;
    this.primary = primary;
    this.isForwarded = isForwarded;
    this.callback = callback;
  }

  void begin(WritePlan writePlan, List<NodeId> possible) {
    plan = writePlan;
    candidates = possible;
    apply(WriteRound.begin(plan, primary, CoordinationSimulation.RULES, candidates));
  }

  /** The node has stopped, so its client receives no response. */
  void stop() {
    isStopped = true;
  }

  boolean isRunning() {
    return !isStopped;
  }

  void onSuspected(NodeId node) {
    if (!isStopped) apply(round.onSuspected(node));
  }

  void onLost(NodeId node) {
    if (!isStopped) apply(round.onLost(node));
  }

  void onDeadline() {
    if (!isStopped) apply(round.onDeadline());
  }

  void onTimeout() {
    if (!isStopped) apply(round.onTimeout());
  }

  boolean isOver() {
    return isStopped || round instanceof WriteRound.Finished;
  }

  private void apply(Step<WriteRound, WriteEffect> step) {
    round = step.next();
    step.effects().forEach(effect -> effect.performOn(this));
  }

  private void input(NodeId from, Runnable input) {
    simulation.send(
        from,
        primary,
        () -> {
          if (!isStopped) input.run();
        });
  }

  @Override
  public void changeIdentity(WriteIdentity identity) {
    throw new AssertionError("a write without an identity keeps it");
  }

  @Override
  public void forward(NodeId to) {
    assertThat(isForwarded).as("a write is forwarded at most once").isFalse();
    attempted.add(to);
    simulation.send(primary, to, () -> arrive(to));
  }

  private void arrive(NodeId there) {
    SimulatedWrite remote =
        new SimulatedWrite(
            simulation,
            there,
            true,
            (outcome, onCreated) ->
                input(
                    there,
                    () -> {
                      createdByOther = onCreated;
                      apply(round.onForwardAnswered(there, outcome));
                      createdByOther = Optional.empty();
                    }));
    simulation.writes.add(remote);
    remote.begin(plan, plan.names(there) ? List.of(there) : List.of());
  }

  @Override
  public void createVersion(Durability durability) {
    createVersion(simulation.disks.get(primary), durability);
  }

  @Override
  public void createHintedVersion(NodeId absent, Durability durability) {
    assertThat(plan.fallbacks()).as("node that creates a hinted version").contains(primary);
    createVersion(simulation.hint(primary, absent, true), durability);
  }

  private void createVersion(CoordinationSimulation.Replica where, Durability durability) {
    attempted.add(primary);
    simulation.send(
        primary,
        primary,
        () ->
            simulation.store(
                where,
                simulation.createVersion(where, plan),
                durability,
                this::onCreated,
                why -> input(primary, () -> apply(round.onRefused(primary, why)))));
  }

  private void onCreated(LocalRecord stored) {
    Dot dot = new Dot(stored.dots().writerId(), stored.dots().counter());
    version = stored.siblings().versions().stream().filter(v -> v.dot().equals(dot)).findFirst();
    simulation.log.add(primary + " makes " + dot);
    input(
        primary,
        () -> {
          if (round instanceof WriteRound.Coordinating) replicated = version;
          apply(round.onVersionCreated(stored.siblings(), simulation.reach(primary)));
        });
  }

  @Override
  public void replicate(NodeId to, Siblings siblings, Durability durability) {
    assertThat(to).isNotEqualTo(primary);
    store(to, simulation.disks.get(to), siblings, durability);
  }

  @Override
  public void replicateToSuspected(NodeId to, Siblings siblings, Durability durability) {
    assertThat(plan.primaries()).contains(to);
    replicate(to, siblings, durability);
  }

  @Override
  public void sendToLearner(NodeId learner, Siblings siblings, Durability durability) {
    throw new AssertionError("no partition moves here");
  }

  @Override
  public void sendHint(NodeId fallback, NodeId absent, Siblings siblings, Durability durability) {
    assertThat(plan.fallbacks()).as("fallback").contains(fallback).doesNotContain(absent);
    assertThat(fallback).isNotEqualTo(primary);
    store(fallback, simulation.hint(fallback, absent, true), siblings, durability);
  }

  @Override
  public void storeLocalHint(NodeId absent, Siblings siblings, Durability durability) {
    store(primary, simulation.hint(primary, absent, false), siblings, durability);
  }

  private void store(
      NodeId at, CoordinationSimulation.Replica where, Siblings siblings, Durability durability) {
    simulation.send(
        primary,
        at,
        () ->
            simulation.store(
                where,
                simulation.merge(where, siblings),
                durability,
                stored -> input(at, () -> apply(round.onStored(at))),
                why -> input(at, () -> apply(round.onRefused(at, why)))));
  }

  @Override
  public void requireRepair(NodeId absent) {
    simulation.requiredRepairs.add(absent);
  }

  /** The simulation decides when the timeout passes. */
  @Override
  public void startTimeout() {}

  @Override
  public void reply(WriteOutcome outcome) {
    outcomes.add(outcome);
    assertThat(outcomes).as("answers to one client").hasSize(1);
    assertThat(candidates).as("tried in order, each once").startsWith(array(attempted));
    if (outcome instanceof WriteOutcome.Written written) {
      simulation.log.add(primary + " says written");
      Version acknowledged = createdByOther.or(() -> version).orElseThrow();
      simulation.checkAcknowledged(plan, acknowledged);
      assertThat(simulation.contains(written.siblings(), acknowledged)).isTrue();
      if (!isForwarded) simulation.acknowledged.add(acknowledged);
      simulation.merge(written.context().seen());
    }
    callback.onAnswer(outcome, version);
  }

  private static NodeId[] array(List<NodeId> nodes) {
    return nodes.toArray(NodeId[]::new);
  }
}
