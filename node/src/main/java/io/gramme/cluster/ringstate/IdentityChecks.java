package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;

/**
 * Decides whether a process may take the place of a known node: not while that node still runs at
 * its earlier address. It is a part of {@link RingKeeper}, and runs in that actor's turns.
 */
final class IdentityChecks {

  /** The messages that the keeper passes to {@link #onStep}. */
  sealed interface ProbeStep extends RingKeeper.Command {}

  /** The earlier address of a node was probed. */
  private record OldAddressProbed(Newcomer newcomer, int probesLeft, Optional<ProbeAnswer> answer)
      implements ProbeStep {}

  /** It is time to probe the earlier address of a node again. */
  private record OldAddressDue(Newcomer newcomer, int probesLeft) implements ProbeStep {}

  /** It is time to check which rejected processes still run. */
  private record RejectedDue() implements ProbeStep {}

  private record RejectedProbed(NodeDescriptor process, boolean hasAnswered) implements ProbeStep {}

  /** A node whose address has changed, and the next steps for both results of the probe. */
  private record Newcomer(
      NodeDescriptor descriptor,
      AddressBook.Moved before,
      Function<RingState, Effect<EncodedRingDelta, RingState>> whenAccepted,
      Consumer<String> whenRefused) {}

  /** The unanswered probes after which a node with another directory takes a member's place. */
  private static final int PROBES_BEFORE_OTHER_DIRECTORY = 6;

  /**
   * A member that moves with its directory waits for fewer: in containers, each restart is a move.
   */
  private static final int PROBES_BEFORE_SAME_DIRECTORY = 2;

  private static final Duration PROBE_PAUSE = Duration.ofMillis(500);
  private static final Duration PROBE_REJECTED_EVERY = Duration.ofSeconds(2);

  private final ActorContext<RingProtocol.Command> context;
  private final EffectFactories<EncodedRingDelta, RingState> effects;
  private final RingKeeper.Dependencies dependencies;
  private final RingRules rules;
  private final RejectedProcesses rejected = new RejectedProcesses();
  private boolean isProbingRejected;

  IdentityChecks(
      ActorContext<RingProtocol.Command> context,
      EffectFactories<EncodedRingDelta, RingState> effects,
      RingKeeper.Dependencies dependencies,
      RingRules rules) {
    this.context = context;
    this.effects = effects;
    this.dependencies = dependencies;
    this.rules = rules;
  }

  Effect<EncodedRingDelta, RingState> onStep(RingState state, ProbeStep step) {
    if (step instanceof OldAddressProbed probed) return onOldAddressProbed(state, probed);
    if (step instanceof OldAddressDue due) return probeOldAddress(due.newcomer(), due.probesLeft());
    if (step instanceof RejectedProbed probed) return onRejectedProbed(probed);
    return onRejectedDue();
  }

  /** A restart of the actor can lose the message that continues the probes. */
  void onRecovered() {
    isProbingRejected = false;
    publishRejected();
  }

  Effect<EncodedRingDelta, RingState> check(
      RingState state,
      NodeDescriptor descriptor,
      Function<RingState, Effect<EncodedRingDelta, RingState>> whenAccepted,
      Consumer<String> whenRefused) {
    AddressBook.IdentityCheck check = rules.checkIdentity(state, descriptor);
    if (check instanceof AddressBook.Accepted) return whenAccepted.apply(state);
    if (check instanceof AddressBook.Moved moved) {
      Newcomer newcomer = new Newcomer(descriptor, moved, whenAccepted, whenRefused);
      Optional<String> earlier = rejected.reason(descriptor);
      if (earlier.isPresent()) return reject(newcomer, earlier.get());
      return probeOldAddress(newcomer, probesFor(state, newcomer));
    }
    whenRefused.accept(((AddressBook.Stale) check).message());
    return effects.none();
  }

  /** A node that is only staged has no place to lose, and its request has a short timeout. */
  private static int probesFor(RingState state, Newcomer newcomer) {
    NodeId id = newcomer.descriptor().id();
    if (state.ring().filter(ring -> ring.participants().contains(id)).isEmpty()) return 1;
    return newcomer.before().hasSameDirectory(newcomer.descriptor())
        ? PROBES_BEFORE_SAME_DIRECTORY
        : PROBES_BEFORE_OTHER_DIRECTORY;
  }

  private Effect<EncodedRingDelta, RingState> probeOldAddress(Newcomer newcomer, int probes) {
    context.pipeToSelf(
        probe(newcomer.before().known().http()),
        (answer, failure) ->
            new OldAddressProbed(
                newcomer, probes - 1, failure == null ? answer : Optional.empty()));
    return effects.none();
  }

  /** The answer of another node shows at once that the earlier start has left its address. */
  private Effect<EncodedRingDelta, RingState> onOldAddressProbed(
      RingState state, OldAddressProbed probed) {
    Newcomer newcomer = probed.newcomer();
    NodeDescriptor descriptor = newcomer.descriptor();
    boolean isOutdated =
        !rules.checkIdentity(state, descriptor).equals(newcomer.before())
            || rejected.reason(descriptor).isPresent();
    if (isOutdated)
      return check(state, descriptor, newcomer.whenAccepted(), newcomer.whenRefused());
    if (probed.answer().filter(it -> newcomer.before().isStillRunning(descriptor, it)).isPresent())
      return reject(newcomer, newcomer.before().message(descriptor));
    if (probed.answer().isPresent() || probed.probesLeft() == 0)
      return newcomer.whenAccepted().apply(state);
    context.scheduleOnce(
        PROBE_PAUSE, context.getSelf(), new OldAddressDue(newcomer, probed.probesLeft()));
    return effects.none();
  }

  private Effect<EncodedRingDelta, RingState> reject(Newcomer newcomer, String reason) {
    NodeDescriptor process = newcomer.descriptor();
    if (rejected.reason(process).isEmpty())
      context
          .getLog()
          .warn(
              "Rejected the process at {}: node {} runs at {}",
              process.http(),
              process.id(),
              newcomer.before().known().http());
    rejected.add(process, reason);
    publishRejected();
    newcomer.whenRefused().accept(reason);
    return effects.none();
  }

  private Effect<EncodedRingDelta, RingState> onRejectedDue() {
    isProbingRejected = false;
    for (NodeDescriptor process : rejected.running())
      context.pipeToSelf(
          probe(process.http()),
          (answer, failure) ->
              new RejectedProbed(
                  process, failure == null && answer.filter(it -> it.isFrom(process)).isPresent()));
    return effects.none();
  }

  private Effect<EncodedRingDelta, RingState> onRejectedProbed(RejectedProbed probed) {
    rejected.onProbed(probed.process(), probed.hasAnswered());
    publishRejected();
    return effects.none();
  }

  private CompletionStage<Optional<ProbeAnswer>> probe(String http) {
    return dependencies.probe().probe(http, dependencies.self().id(), any -> false);
  }

  private void publishRejected() {
    List<NodeDescriptor> running = rejected.running();
    dependencies.listener().rejectedChanged(running);
    if (running.isEmpty() || isProbingRejected) return;
    isProbingRejected = true;
    context.scheduleOnce(PROBE_REJECTED_EVERY, context.getSelf(), new RejectedDue());
  }
}
