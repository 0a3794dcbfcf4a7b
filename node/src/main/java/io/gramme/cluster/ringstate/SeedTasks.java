package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.ProbeAnswer;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Runs the actors that send requests to seeds while they are necessary. A node without a ring
 * searches for one, and a member searches for unreachable members and for a later ring. Not
 * thread-safe.
 */
final class SeedTasks {

  private static final Duration EVERY = Duration.ofSeconds(1);

  private final ActorContext<RingGossip.Command> context;
  private final RingGossip.Dependencies dependencies;
  private final SearchRules rules;
  private Optional<ActorRef<SeedJoiner.Command>> joiner = Optional.empty();
  private Optional<ActorRef<MemberSearch.Command>> search = Optional.empty();
  private List<String> searched = List.of();

  SeedTasks(ActorContext<RingGossip.Command> context, RingGossip.Dependencies dependencies) {
    this.context = context;
    this.dependencies = dependencies;
    this.rules = new SearchRules(dependencies.self(), dependencies.seeds());
  }

  /** Starts and stops the actors after a change of the ring or of the peers. */
  void update(
      RingState state, Peers peers, Collection<ProbeAnswer> answers, PeerAcceptance acceptance) {
    Set<String> addresses =
        new LinkedHashSet<>(rules.addressesOfLaterRing(state, answers, peers, acceptance));
    addresses.addAll(rules.addressesOfMovedMembers(state, peers));
    searchAt(List.copyOf(addresses));
    boolean isNeeded = state.isBlank() && !dependencies.seeds().isEmpty();
    if (isNeeded == joiner.isPresent()) return;
    joiner.ifPresent(context::stop);
    joiner = isNeeded ? Optional.of(startJoiner()) : Optional.empty();
  }

  private void searchAt(List<String> addresses) {
    if (addresses.equals(searched)) return;
    searched = addresses;
    search.ifPresent(context::stop);
    search = addresses.isEmpty() ? Optional.empty() : Optional.of(startSearch(addresses));
  }

  private ActorRef<MemberSearch.Command> startSearch(List<String> addresses) {
    ActorRef<RingGossip.Command> gossip = context.getSelf();
    return context.spawnAnonymous(
        MemberSearch.create(
            new MemberSearch.Dependencies(
                dependencies.self(),
                addresses,
                dependencies.client(),
                EVERY,
                dependencies.keeper(),
                reason -> gossip.tell(new RingGossip.SeedRingChanged(reason)))));
  }

  private ActorRef<SeedJoiner.Command> startJoiner() {
    return context.spawnAnonymous(
        SeedJoiner.create(
            new SeedJoiner.Dependencies(
                dependencies.self(),
                dependencies.seeds(),
                dependencies.client(),
                EVERY,
                dependencies.keeper(),
                context.getSelf())));
  }
}
