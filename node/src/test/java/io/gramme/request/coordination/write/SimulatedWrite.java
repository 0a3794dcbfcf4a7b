package io.gramme.request.coordination.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.write.RoundSimulation.HintName;
import io.gramme.request.coordination.write.RoundSimulation.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A real {@link WriteRound} on a node of a {@link RoundSimulation}. */
final class SimulatedWrite implements WriteEffect.Shell {

  /** Receives the outcome of a forwarded write. */
  interface Callback {
    void onAnswer(WriteOutcome outcome, Optional<Version> version);
  }

  final NodeId coordinator;
  final List<WriteOutcome> outcomes = new ArrayList<>();
  final List<NodeId> attempted = new ArrayList<>();

  private final RoundSimulation simulation;
  private final WritePlan plan;
  private final List<NodeId> candidates;
  private final boolean isForwarded;
  private final Callback callback;

  /** Whether the versions take long to reach the other replicas. */
  private final boolean isSlow;

  /** The version that this node created and its round replicates. */
  Optional<Version> replicated = Optional.empty();

  private Optional<Version> version = Optional.empty();

  /** The version of the coordinator whose response is being processed. */
  private Optional<Version> createdByOther = Optional.empty();

  private WriteRound round;
  private boolean isStopped;

  SimulatedWrite(
      RoundSimulation simulation,
      NodeId coordinator,
      WritePlan plan,
      List<NodeId> candidates,
      Callback callback,
      boolean isForwarded) {
    this.simulation = simulation;
    this.coordinator = coordinator;
    this.plan = plan;
    this.candidates = candidates;
    this.callback = callback;
    this.isForwarded = isForwarded;
    this.isSlow = simulation.random.nextInt(3) == 0;
  }

  void begin() {
    simulation.writes.add(this);
    apply(WriteRound.begin(plan, coordinator, simulation.rules(), candidates));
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
    simulation.network.send(
        from,
        coordinator,
        () -> {
          if (!isStopped) input.run();
        });
  }

  @Override
  public void changeIdentity(WriteIdentity identity) {
    throw new AssertionError("a write without an identity keeps it");
  }

  @Override
  public void probe(NodeId to) {
    throw new AssertionError("only an increment needs a probe");
  }

  @Override
  public void forward(NodeId to) {
    assertThat(isForwarded).as("a write is forwarded at most once").isFalse();
    attempted.add(to);
    simulation.network.send(coordinator, to, () -> arrive(to));
  }

  private void arrive(NodeId there) {
    Callback answer =
        (outcome, theirs) -> input(there, () -> onForwardAnswered(there, outcome, theirs));
    List<NodeId> itself = CoordinatorChoice.ofForwarded(plan, there);
    new SimulatedWrite(simulation, there, plan, itself, answer, true).begin();
  }

  private void onForwardAnswered(NodeId from, WriteOutcome outcome, Optional<Version> theirs) {
    createdByOther = theirs;
    apply(round.onForwardAnswered(from, outcome));
    createdByOther = Optional.empty();
  }

  @Override
  public void createVersion(Durability durability) {
    attempted.add(coordinator);
    var response = new Response(this::onCreated, this::onVersionRefused);
    ask(
        coordinator,
        false,
        () -> simulation.createVersion(coordinator, plan, durability, response));
  }

  @Override
  public void createHintedVersion(NodeId absent, Durability durability) {
    assertThat(plan.fallbacks()).as("node that creates a hinted version").contains(coordinator);
    attempted.add(coordinator);
    var hint = new HintName(coordinator, absent, true);
    var response = new Response(this::onCreated, this::onVersionRefused);
    simulation.network.send(
        coordinator,
        coordinator,
        () -> simulation.createHintedVersion(hint, plan, durability, response));
  }

  private void onVersionRefused(Reason why) {
    input(coordinator, () -> apply(round.onVersionRefused(why)));
  }

  private void onCreated(LocalRecord stored) {
    Dot dot = new Dot(stored.dots().writerId(), stored.dots().counter());
    version = stored.siblings().versions().stream().filter(v -> v.dot().equals(dot)).findFirst();
    simulation.log.add(coordinator + " makes " + dot);
    input(
        coordinator,
        () -> {
          if (round instanceof Coordinating) replicated = version;
          apply(round.onVersionCreated(stored.siblings(), simulation.reach(coordinator)));
        });
  }

  @Override
  public void replicate(NodeId to, Siblings siblings, Durability durability) {
    assertThat(to).isNotEqualTo(coordinator);
    Response response = responseOf(to);
    ask(to, isSlow, () -> simulation.merge(to, siblings, durability, response));
  }

  @Override
  public void replicateToSuspected(NodeId to, Siblings siblings, Durability durability) {
    assertThat(plan.primaries()).contains(to);
    replicate(to, siblings, durability);
  }

  @Override
  public void sendToLearner(NodeId learner, Siblings siblings, Durability durability) {
    assertThat(plan.replicas().learners()).contains(learner);
    ask(learner, isSlow, () -> simulation.merge(learner, siblings, durability, Response.IGNORED));
  }

  @Override
  public void sendHint(NodeId fallback, NodeId absent, Siblings siblings, Durability durability) {
    assertThat(plan.fallbacks()).as("fallback").contains(fallback).doesNotContain(absent);
    assertThat(fallback).isNotEqualTo(coordinator);
    storeHint(new HintName(fallback, absent, true), siblings, durability);
  }

  @Override
  public void storeLocalHint(NodeId absent, Siblings siblings, Durability durability) {
    storeHint(new HintName(coordinator, absent, false), siblings, durability);
  }

  private void storeHint(HintName hint, Siblings siblings, Durability durability) {
    simulation.network.send(
        coordinator,
        hint.node(),
        () -> simulation.storeHint(hint, siblings, durability, responseOf(hint.node())));
  }

  /** Sends a request to a replica, which rejects stamps below its fence. */
  private void ask(NodeId to, boolean isLate, Runnable arrival) {
    simulation.network.send(coordinator, to, isLate, arrival);
  }

  private Response responseOf(NodeId node) {
    return new Response(stored -> input(node, () -> apply(round.onStored(node))), refusedBy(node));
  }

  private Consumer<Reason> refusedBy(NodeId node) {
    return why -> input(node, () -> apply(round.onRefused(node, why)));
  }

  @Override
  public void requireRepair(NodeId absent) {
    simulation.requireRepair(absent);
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
      simulation.log.add(coordinator + " says written");
      Version acknowledged = createdByOther.or(() -> version).orElseThrow();
      simulation.checkAcknowledged(plan, acknowledged, written.siblings());
      if (!isForwarded) simulation.acknowledged.add(acknowledged);
      simulation.contexts.add(written.context().seen());
    }
    callback.onAnswer(outcome, version);
  }

  private static NodeId[] array(List<NodeId> nodes) {
    return nodes.toArray(NodeId[]::new);
  }
}
