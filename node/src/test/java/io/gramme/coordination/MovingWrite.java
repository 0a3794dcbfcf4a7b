package io.gramme.coordination;

import io.gramme.causality.Dot;
import io.gramme.causality.LocalRecord;
import io.gramme.causality.Siblings;
import io.gramme.causality.Version;
import io.gramme.causality.WriteIdentity;
import io.gramme.coordination.TransferSimulation.Node;
import io.gramme.machine.Step;
import io.gramme.model.Durability;
import io.gramme.model.NodeId;
import io.gramme.vnode.RecordRules;
import io.gramme.vnode.VnodeProtocol.Reason;
import java.util.List;
import java.util.Optional;

/** A real {@link WriteRound} on a node of a {@link TransferSimulation}. */
final class MovingWrite implements WriteEffect.Shell {

  /** Receives the outcome of a forwarded write. */
  interface Callback {
    void onAnswer(WriteOutcome outcome, Optional<Version> version);
  }

  final Node primary;
  Optional<WriteOutcome> outcome = Optional.empty();

  private final TransferSimulation simulation;
  private final Callback callback;
  private final boolean isSlow;
  private boolean isForwarded;
  private boolean isStopped;
  private Optional<Version> version = Optional.empty();
  private Optional<Version> createdByOther = Optional.empty();
  private WritePlan plan;
  private WriteRound round;

  MovingWrite(TransferSimulation simulation, Node primary, Callback callback) {
    this.simulation = simulation;
    this.primary = primary;
    this.callback = callback;
    isSlow = simulation.random.nextInt(3) == 0;
  }

  void begin(WritePlan writePlan, List<NodeId> candidates) {
    plan = writePlan;
    apply(WriteRound.begin(plan, primary.id, TransferSimulation.RULES, candidates));
  }

  void stop() {
    isStopped = true;
  }

  void onTimeout() {
    if (!isStopped) apply(round.onTimeout());
  }

  void onDeadline() {
    if (!isStopped) apply(round.onDeadline());
  }

  private void apply(Step<WriteRound, WriteEffect> step) {
    if (isStopped) return;
    round = step.next();
    step.effects().forEach(effect -> effect.performOn(this));
  }

  private void input(Node from, Runnable input) {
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
    Node there = simulation.node(to);
    simulation.send(primary, there, () -> arrive(there));
  }

  private void arrive(Node there) {
    MovingWrite remote =
        new MovingWrite(
            simulation,
            there,
            (answer, onCreated) ->
                input(
                    there,
                    () -> {
                      createdByOther = onCreated;
                      apply(round.onForwardAnswered(there.id, answer));
                      createdByOther = Optional.empty();
                    }));
    remote.isForwarded = true;
    simulation.writes.add(remote);
    remote.begin(plan, plan.names(there.id) ? List.of(there.id) : List.of());
  }

  @Override
  public void createVersion(Durability durability) {
    simulation.ask(
        primary, primary, plan.replicas().stamp(), this::createVersion, () -> refused(primary.id));
  }

  private void createVersion(Node here) {
    here.record = ((RecordRules.Change.Store) simulation.createVersion(here, plan)).record();
    LocalRecord stored = here.record;
    Dot dot = new Dot(stored.dots().writerId(), stored.dots().counter());
    version = stored.siblings().versions().stream().filter(v -> v.dot().equals(dot)).findFirst();
    input(
        here,
        () ->
            apply(round.onVersionCreated(stored.siblings(), Reach.of(simulation.nodes.keySet()))));
  }

  private void refused(NodeId from) {
    if (!isStopped) apply(round.onRefused(from, Reason.RING_CHANGED));
  }

  /**
   * It is requested only if no primary accepts the write, which is not a fault of the ring here.
   */
  @Override
  public void createHintedVersion(NodeId absent, Durability durability) {
    input(primary, () -> apply(round.onRefused(primary.id, Reason.HINTS_FULL)));
  }

  @Override
  public void replicateToSuspected(NodeId to, Siblings siblings, Durability durability) {
    throw new AssertionError("no node is suspected here");
  }

  @Override
  public void replicate(NodeId to, Siblings siblings, Durability durability) {
    simulation.ask(
        primary,
        simulation.node(to),
        plan.replicas().stamp(),
        isSlow,
        there -> {
          TransferSimulation.merge(there, siblings);
          input(there, () -> apply(round.onStored(to)));
        },
        () -> refused(to));
  }

  @Override
  public void sendToLearner(NodeId learner, Siblings siblings, Durability durability) {
    simulation.ask(
        primary,
        simulation.node(learner),
        plan.replicas().stamp(),
        isSlow,
        there -> TransferSimulation.merge(there, siblings),
        () -> {});
  }

  @Override
  public void sendHint(NodeId fallback, NodeId absent, Siblings siblings, Durability durability) {
    storeHint(simulation.node(fallback), siblings);
  }

  @Override
  public void storeLocalHint(NodeId absent, Siblings siblings, Durability durability) {
    storeHint(primary, siblings);
  }

  private void storeHint(Node there, Siblings siblings) {
    simulation.send(
        primary,
        there,
        () -> {
          there.hints = there.hints.merge(siblings);
          input(there, () -> apply(round.onStored(there.id)));
        });
  }

  @Override
  public void requireRepair(NodeId absent) {}

  /** The simulation decides when the timeout passes. */
  @Override
  public void startTimeout() {}

  @Override
  public void reply(WriteOutcome what) {
    outcome = Optional.of(what);
    if (what instanceof WriteOutcome.Written written) {
      if (!isForwarded) simulation.acknowledged.add(createdByOther.or(() -> version).orElseThrow());
      simulation.merge(written.context().seen());
    }
    callback.onAnswer(what, version);
  }
}
