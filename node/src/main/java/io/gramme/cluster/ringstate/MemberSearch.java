package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.RingProtocol.MeetMember;
import io.gramme.cluster.ringstate.RingProtocol.Outcome;
import io.gramme.cluster.ringstate.RingProtocol.Refused;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Asks seeds for the current addresses of members. A node that cannot reach a member at its known
 * address uses this search, because the member may have moved. So does a node that has missed a
 * change of the ring. The {@link RingKeeper} checks each answer.
 */
final class MemberSearch extends AbstractBehavior<MemberSearch.Command> {

  sealed interface Command {}

  private record TurnDue() implements Command {}

  private record Identified(String seed, Optional<NodeDescriptor> node) implements Command {}

  private record SnapshotReceived(String seed, NodeDescriptor node, Optional<byte[]> snapshot)
      implements Command {}

  private record KeeperAnswered(String seed, NodeDescriptor node, Outcome outcome)
      implements Command {}

  /**
   * The dependencies of the actor.
   *
   * @param self this node
   * @param seeds {@code host:port} of each; names are resolved again for each request
   * @param every the interval between two requests
   * @param keeper stores the ring state of this node
   * @param otherRing receives the reason if a seed belongs to another ring, and otherwise an empty
   *     text
   */
  record Dependencies(
      NodeDescriptor self,
      List<String> seeds,
      SeedClient client,
      Duration every,
      ActorRef<RingProtocol.Command> keeper,
      Consumer<String> otherRing) {}

  private final Dependencies dependencies;

  /** The last result for each seed. A node that was accepted is not sent to the keeper again. */
  private final Map<String, KeeperAnswered> results = new HashMap<>();

  private int turn;

  static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new MemberSearch(context, timers, dependencies)));
  }

  private MemberSearch(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
    super(context);
    context.setLoggerName(MemberSearch.class);
    this.dependencies = dependencies;
    // After a restart, the members usually answer before the first request.
    timers.startTimerWithFixedDelay(
        new TurnDue(), dependencies.every().multipliedBy(2), dependencies.every());
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(TurnDue.class, this::onTurnDue)
        .onMessage(Identified.class, this::onIdentified)
        .onMessage(SnapshotReceived.class, this::onSnapshotReceived)
        .onMessage(KeeperAnswered.class, this::onKeeperAnswered)
        .build();
  }

  private Behavior<Command> onTurnDue(TurnDue message) {
    String seed = dependencies.seeds().get(Math.floorMod(turn++, dependencies.seeds().size()));
    getContext()
        .pipeToSelf(
            dependencies.client().identify(seed),
            (node, failure) -> new Identified(seed, failure == null ? node : Optional.empty()));
    return this;
  }

  private Behavior<Command> onIdentified(Identified message) {
    String seed = message.seed();
    if (message.node().isEmpty() && results.remove(seed) != null) reportOtherRing();
    Optional<NodeDescriptor> other =
        message
            .node()
            .filter(node -> !node.id().equals(dependencies.self().id()) && !isKnown(seed, node));
    other.ifPresent(node ->
        getContext()
            .pipeToSelf(
                dependencies.client().ringSnapshot(seed),
                (snapshot, failure) ->
                    new SnapshotReceived(
                        seed, node, failure == null ? snapshot : Optional.empty())));
    return this;
  }

  private boolean isKnown(String seed, NodeDescriptor node) {
    KeeperAnswered before = results.get(seed);
    return before != null
        && before.node().equals(node)
        && before.outcome() instanceof RingProtocol.RingAdopted;
  }

  private Behavior<Command> onSnapshotReceived(SnapshotReceived message) {
    ActorRef<Outcome> replies =
        getContext()
            .messageAdapter(
                Outcome.class,
                outcome -> new KeeperAnswered(message.seed(), message.node(), outcome));
    message
        .snapshot()
        .ifPresent(snapshot ->
            dependencies.keeper().tell(new MeetMember(message.node(), snapshot, replies)));
    return this;
  }

  private Behavior<Command> onKeeperAnswered(KeeperAnswered message) {
    boolean isNew = !message.equals(results.put(message.seed(), message));
    if (isNew && message.outcome() instanceof Refused refused)
      getContext()
          .getLog()
          .warn(
              "Seed {} cannot help to find the members of this ring: {}",
              message.seed(),
              String.join("; ", refused.reasons()));
    if (isNew) reportOtherRing();
    return this;
  }

  private void reportOtherRing() {
    dependencies
        .otherRing()
        .accept(
            results.values().stream()
                .flatMap(it -> otherRing(it).stream())
                .min(Comparator.naturalOrder())
                .orElse(""));
  }

  /** The sentence that a probe has for such a node, with the remedy that ends the refusal. */
  private static Optional<String> otherRing(KeeperAnswered result) {
    if (!(result.outcome() instanceof Refused refused)) return Optional.empty();
    String[] parts =
        String.join("; ", refused.reasons()).split(RingRules.BELONGS_TO_ANOTHER_RING, 2);
    return parts.length < 2
        ? Optional.empty()
        : Optional.of(
            "a node "
                + result.node().id()
                + ProbeAnswer.OF_ANOTHER_RING
                + result.seed()
                + parts[1]);
  }
}
