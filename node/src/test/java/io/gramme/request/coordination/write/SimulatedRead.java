package io.gramme.request.coordination.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.read.ReadEffect;
import io.gramme.request.coordination.read.ReadRound;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A real {@link ReadRound} on a node of a {@link RoundSimulation}. */
final class SimulatedRead implements ReadEffect.Shell {

  final NodeId coordinator;
  final List<ReadOutcome> outcomes = new ArrayList<>();

  private final RoundSimulation simulation;
  private final ReadPlan plan;
  private final Consumer<ReadOutcome> callback;
  private final List<Version> expectedVersions;

  /** The replicas that were unverified when they responded. */
  private final List<NodeId> unverified = new ArrayList<>();

  private ReadRound round;
  private boolean isStopped;

  SimulatedRead(RoundSimulation simulation, NodeId coordinator, ReadPlan plan) {
    this(simulation, coordinator, plan, outcome -> {});
  }

  SimulatedRead(
      RoundSimulation simulation,
      NodeId coordinator,
      ReadPlan plan,
      Consumer<ReadOutcome> callback) {
    this.simulation = simulation;
    this.callback = callback;
    this.coordinator = coordinator;
    this.plan = plan;
    this.expectedVersions = List.copyOf(simulation.acknowledged);
  }

  void begin() {
    simulation.reads.add(this);
    apply(
        simulation.random.nextBoolean()
            ? ReadRound.beginWithDigests(plan, simulation.reach(coordinator))
            : ReadRound.begin(plan, simulation.reach(coordinator), coordinator));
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
    if (!isStopped) apply(round.onFailure(node));
  }

  void onDeadline() {
    if (!isStopped) apply(round.onDeadline());
  }

  void onTimeout() {
    if (!isStopped) apply(round.onTimeout());
  }

  private void apply(Step<ReadRound, ReadEffect> step) {
    round = step.next();
    step.effects().forEach(effect -> effect.performOn(this));
  }

  @Override
  public void ask(NodeId primary) {
    ask(primary, false);
  }

  /** Some values are small and are returned without a digest. */
  @Override
  public void askForDigest(NodeId primary) {
    ask(primary, simulation.random.nextInt(4) > 0);
  }

  private void ask(NodeId primary, boolean isLarge) {
    simulation.network.send(coordinator, primary, false, () -> respond(primary, isLarge));
  }

  private void respond(NodeId primary, boolean isLarge) {
    Siblings found = simulation.storedAt(primary);
    boolean isVerified = simulation.isVerified(primary);
    if (!isVerified) unverified.add(primary);
    if (isLarge && !found.isEmpty())
      input(primary, () -> round.onDigest(primary, VnodeProtocol.DigestRead.of(plan.key(), found)));
    else input(primary, () -> round.onAnswer(primary, found, isVerified));
  }

  @Override
  public void askSuspected(NodeId primary) {
    assertThat(plan.primaries()).contains(primary);
    askForDigest(primary);
  }

  @Override
  public void askAgain(NodeId primary) {
    ask(primary);
  }

  @Override
  public void askFallback(NodeId fallback) {
    assertThat(plan.fallbacks()).contains(fallback);
    simulation.network.send(
        coordinator,
        fallback,
        () -> {
          Siblings found = simulation.hintsAt(fallback);
          input(fallback, () -> round.onAnswer(fallback, found, false));
        });
  }

  private void input(NodeId from, Supplier<Step<ReadRound, ReadEffect>> step) {
    simulation.network.send(
        from,
        coordinator,
        () -> {
          if (!isStopped) apply(step.get());
        });
  }

  @Override
  public void ignoreNotFound(NodeId primary) {
    assertThat(unverified).contains(primary);
  }

  @Override
  public void reply(ReadOutcome outcome) {
    outcomes.add(outcome);
    assertThat(outcomes).as("answers to one client").hasSize(1);
    callback.accept(outcome);
    if (outcome instanceof ReadOutcome.Refused) return;
    Siblings read = outcome instanceof ReadOutcome.Found found ? found.siblings() : Siblings.NONE;
    if (outcome instanceof ReadOutcome.Found found) simulation.contexts.add(found.context().seen());
    simulation.checkRead(plan, read, expectedVersions);
  }

  @Override
  public void repair(NodeId primary, Siblings siblings, boolean isLate) {
    assertThat(plan.primaries()).as("repaired node").contains(primary);
    simulation.network.send(
        coordinator,
        primary,
        false,
        () -> simulation.merge(primary, siblings, Durability.OS, RoundSimulation.Response.IGNORED));
  }
}
