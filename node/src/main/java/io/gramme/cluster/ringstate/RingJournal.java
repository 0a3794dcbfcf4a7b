package io.gramme.cluster.ringstate;

import io.gramme.cluster.ringstate.RingProtocol.NotStored;
import io.gramme.cluster.ringstate.RingProtocol.Outcome;
import io.gramme.cluster.ringstate.RingProtocol.Refused;
import io.gramme.cluster.ringstate.RingRules.Decision;
import io.gramme.cluster.ringstate.RingRules.Refuse;
import io.gramme.core.model.JournalError;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.storage.files.StorageFailedException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;

/**
 * Stores each change of the ring state, and then publishes it. It is a part of {@link RingKeeper},
 * and runs in that actor's turns.
 */
final class RingJournal {

  /** For changes that peers and transfers send again if they were not stored. */
  private static final Consumer<JournalError> IGNORED = reason -> {};

  private final ActorContext<RingProtocol.Command> context;
  private final EffectFactories<EncodedRingDelta, RingState> effects;
  private final RingKeeper.Dependencies dependencies;

  /**
   * Receives the error if the current event is not stored. The journal writes one event at a time.
   */
  private Consumer<JournalError> whenNotStored = IGNORED;

  /** For each node, the last start before the one in the address book. */
  private final Map<NodeId, Long> earlierStarts = new HashMap<>();

  private Optional<Ring> published = Optional.empty();

  RingJournal(
      ActorContext<RingProtocol.Command> context,
      EffectFactories<EncodedRingDelta, RingState> effects,
      RingKeeper.Dependencies dependencies) {
    this.context = context;
    this.effects = effects;
    this.dependencies = dependencies;
  }

  Effect<EncodedRingDelta, RingState> perform(
      RingState state,
      Decision decision,
      ActorRef<Outcome> replyTo,
      Function<RingState, Outcome> outcome) {
    if (decision instanceof Refuse refuse) {
      replyTo.tell(new Refused(refuse.reasons()));
      return effects.none();
    }
    RingDelta delta = ((RingRules.Accept) decision).delta();
    return merge(
        state,
        delta,
        now -> {
          dependencies.listener().changeMade(delta);
          replyTo.tell(outcome.apply(now));
        },
        reason -> replyTo.tell(new NotStored(reason)));
  }

  Effect<EncodedRingDelta, RingState> merge(
      RingState state, RingDelta delta, Consumer<RingState> then) {
    return merge(state, delta, then, IGNORED);
  }

  Effect<EncodedRingDelta, RingState> merge(
      RingState state,
      RingDelta delta,
      Consumer<RingState> then,
      Consumer<JournalError> ifNotStored) {
    if (state.merge(delta).equals(state)) {
      then.accept(state);
      return effects.none();
    }
    if (dependencies.isDiskFull().getAsBoolean()) {
      ifNotStored.accept(JournalError.DISK_FULL);
      return effects.none();
    }
    try {
      if (state.isBlank() && !delta.versions().isEmpty()) dependencies.listener().beforeFirstRing();
    } catch (StorageFailedException e) {
      context.getLog().error("Cannot store the first ring: {}", e.getMessage());
      ifNotStored.accept(JournalError.WRITE_FAILED);
      return effects.none();
    }
    whenNotStored = ifNotStored;
    return effects
        .persist(EncodedRingDelta.of(delta))
        .thenRun(now -> {
          whenNotStored = IGNORED;
          rememberStarts(state.addresses(), delta.addresses());
          // A node that joins again with a new directory has lost nothing.
          now.ring().ifPresent(ring -> earlierStarts.keySet().retainAll(ring.participants()));
          for (var superseded : now.supersededSince(state)) {
            context
                .getLog()
                .warn(
                    "Ring change superseded: {} committed epoch {}, but a concurrent change applies"
                        + " instead. Check the members, and repeat the change if it is missing.",
                    superseded.author(),
                    superseded.epoch());
          }
          publish(now);
          then.accept(now);
        });
  }

  private void rememberStarts(AddressBook before, AddressBook changed) {
    for (NodeId id : changed.entries().keySet())
      before
          .of(id)
          .filter(known -> known.startCount() < changed.entries().get(id).startCount())
          .ifPresent(known -> earlierStarts.put(id, known.startCount()));
  }

  void publish(RingState state) {
    dependencies.listener().stateChanged(state);
    if (state.ring().equals(published)) return;
    published = state.ring();
    published.ifPresent(dependencies.listener()::ringChanged);
  }

  void onNotStored(JournalError reason) {
    Consumer<JournalError> handler = whenNotStored;
    whenNotStored = IGNORED;
    handler.accept(reason);
  }

  /** The last start of a node before the one in the address book; 0 if none is known. */
  long earlierStart(NodeId node) {
    return earlierStarts.getOrDefault(node, 0L);
  }
}
