package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.RingProtocol.Commit;
import io.gramme.cluster.ringstate.RingProtocol.GetPlan;
import io.gramme.cluster.ringstate.RingProtocol.Outcome;
import io.gramme.cluster.ringstate.RingProtocol.Planned;
import io.gramme.cluster.ringstate.RingProtocol.ProposeVersion;
import io.gramme.cluster.ringstate.RingProtocol.Refused;
import io.gramme.cluster.ringstate.RingProtocol.Unconfirmed;
import io.gramme.cluster.ringstate.RingProtocol.VersionDecided;
import io.gramme.cluster.ringstate.RingRules.Decision;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.plan.MembershipPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;

/**
 * Builds the plans of an operator, and commits one through its {@link Arbiter}. It is a part of
 * {@link RingKeeper}, and runs in that actor's turns.
 */
final class Commits {

  /** The messages that the keeper passes to {@link #onStep}. */
  sealed interface CommitStep extends RingKeeper.Command {}

  /** The plan for a commit is ready. */
  private record PlanBuilt(MembershipPlan plan, Set<NodeId> answering, Commit commit)
      implements CommitStep {}

  /** The arbiter has replied to the proposal of a delta; the reply is empty after a timeout. */
  private record Arbitrated(
      Arbiter arbiter, RingDelta delta, Optional<VersionDecided> reply, ActorRef<Outcome> client)
      implements CommitStep {}

  private final ActorContext<RingProtocol.Command> context;
  private final EffectFactories<EncodedRingDelta, RingState> effects;
  private final RingKeeper.Dependencies dependencies;
  private final RingRules rules;
  private final RingJournal journal;
  private final NodeRefs<RingGossip.Command> gossips;
  private Peers peers = Peers.NONE;

  Commits(
      ActorContext<RingProtocol.Command> context,
      EffectFactories<EncodedRingDelta, RingState> effects,
      RingKeeper.Dependencies dependencies,
      RingRules rules,
      RingJournal journal) {
    this.context = context;
    this.effects = effects;
    this.dependencies = dependencies;
    this.rules = rules;
    this.journal = journal;
    this.gossips = NodeRefs.ofPeers(RingGossip.PATH, context.getSystem());
  }

  void onPeers(Peers changed) {
    peers = changed;
  }

  Effect<EncodedRingDelta, RingState> onStep(RingState state, CommitStep step) {
    return step instanceof PlanBuilt built
        ? onPlanBuilt(state, built)
        : onArbitrated(state, (Arbitrated) step);
  }

  Effect<EncodedRingDelta, RingState> onGetPlan(RingState state, GetPlan get) {
    ActorRef<Outcome> client = get.replyTo();
    return plan(state, client, (plan, answering) -> client.tell(new Planned(plan)));
  }

  Effect<EncodedRingDelta, RingState> onCommit(RingState state, Commit commit) {
    ActorRef<RingProtocol.Command> self = context.getSelf();
    return plan(
        state,
        commit.replyTo(),
        (plan, answering) -> self.tell(new PlanBuilt(plan, answering, commit)));
  }

  private Effect<EncodedRingDelta, RingState> plan(
      RingState state, ActorRef<Outcome> client, BiConsumer<MembershipPlan, Set<NodeId>> then) {
    if (state.isBlank()) {
      client.tell(Refused.because("there is no ring"));
      return effects.none();
    }
    List<ActorRef<RingGossip.Command>> others = new ArrayList<>();
    for (NodeId peer : state.addresses().entries().keySet()) {
      if (peers.isReachable(peer)) others.add(gossips.on(peer, peers));
    }
    var own =
        RingGossip.PlanInputsReply.of(dependencies.self().id(), state, dependencies.report().get());
    int fenced =
        state.fencedReplicas(dependencies.self().id(), dependencies.maxReplicas().getAsInt());
    context.spawnAnonymous(
        PlanBuilder.create(new PlanBuilder.Request(state, fenced, others, own, then, client)));
    return effects.none();
  }

  private Effect<EncodedRingDelta, RingState> onPlanBuilt(RingState state, PlanBuilt built) {
    Decision decision =
        rules.commit(
            state,
            built.plan(),
            built.commit().plan(),
            built.commit().force(),
            dependencies.wallMillis().getAsLong());
    Optional<String> hints = undeliveredHints(state, built.plan().target());
    if (hints.isPresent() && !built.commit().force()) {
      built.commit().replyTo().tell(Refused.because(hints.get()));
      return effects.none();
    }
    Set<NodeId> candidates =
        built.plan().takeBack().map(it -> Set.of(it.node())).orElse(built.answering());
    Optional<Arbiter> other =
        Arbiter.of(state, candidates)
            .filter(it -> !built.commit().force() && !it.node().equals(dependencies.self().id()));
    return other.isPresent() && decision instanceof RingRules.Accept accept
        ? propose(other.get(), accept.delta(), built.commit().replyTo())
        : journal.perform(state, decision, built.commit().replyTo(), RingKeeper::adopted);
  }

  /** If a join is taken back before any partition has settled, no transfer waits for the node. */
  private Optional<String> undeliveredHints(RingState state, RingVersion next) {
    NodeId self = dependencies.self().id();
    boolean isDropped =
        state.ring().orElseThrow().participants().contains(self)
            && !Ring.of(next).participants().contains(self);
    return isDropped && dependencies.mayHaveHints().getAsBoolean()
        ? Optional.of(
            self + " has hints, and would leave at once: commit again when it has delivered them")
        : Optional.empty();
  }

  private Effect<EncodedRingDelta, RingState> propose(
      Arbiter arbiter, RingDelta delta, ActorRef<Outcome> client) {
    long until = dependencies.wallMillis().getAsLong() + Arbiter.VALID_FOR.toMillis();
    context.ask(
        VersionDecided.class,
        NodeRefs.<ProposeVersion>ofPeers(RingKeeper.PATH, context.getSystem())
            .on(arbiter.node(), peers),
        Arbiter.TIMEOUT,
        replyTo ->
            new ProposeVersion(dependencies.self(), EncodedRingDelta.of(delta), until, replyTo),
        (reply, failure) -> new Arbitrated(arbiter, delta, Optional.ofNullable(reply), client));
    return effects.none();
  }

  Effect<EncodedRingDelta, RingState> onProposeVersion(RingState state, ProposeVersion proposal) {
    var self = new Arbiter(dependencies.self().id());
    Consumer<String> reply = text -> proposal.replyTo().tell(new VersionDecided(text));
    Optional<String> objection =
        self.objection(state, proposal, dependencies.wallMillis().getAsLong())
            .or(() -> undeliveredHints(state, proposal.page().decoded().versions().get(0)));
    if (objection.isPresent()) {
      reply.accept(objection.get());
      return effects.none();
    }
    RingDelta delta = proposal.page().decoded();
    return journal.merge(
        state,
        delta,
        now -> {
          dependencies.listener().changeMade(delta);
          reply.accept("");
        },
        error -> self.objection(error).ifPresent(reply));
  }

  /** A version that the arbiter has stored is in force, also if this node cannot store it. */
  private Effect<EncodedRingDelta, RingState> onArbitrated(RingState state, Arbitrated result) {
    ActorRef<Outcome> client = result.client();
    if (result.reply().filter(it -> it.objection().isEmpty()).isEmpty()) {
      client.tell(
          result
              .reply()
              .<Outcome>map(it -> Refused.because(it.objection()))
              .orElse(new Unconfirmed(result.arbiter().toString())));
      return effects.none();
    }
    Outcome adopted = RingKeeper.adopted(state.merge(result.delta()));
    return journal.merge(
        state, result.delta(), now -> client.tell(adopted), error -> client.tell(adopted));
  }
}
