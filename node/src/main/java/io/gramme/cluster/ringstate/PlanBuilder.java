package io.gramme.cluster.ringstate;

import io.gramme.cluster.ringstate.RingGossip.GetPlanInputs;
import io.gramme.cluster.ringstate.RingGossip.PlanInputsReply;
import io.gramme.cluster.ringstate.RingProtocol.Outcome;
import io.gramme.cluster.ringstate.RingProtocol.Refused;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanInputs;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Builds one {@link MembershipPlan}. It requests a {@link PlanInputsReply} from all nodes and waits
 * for them until a timeout.
 */
final class PlanBuilder extends AbstractBehavior<PlanBuilder.Command> {

  sealed interface Command {}

  private record InputsReceived(PlanInputsReply inputs) implements Command {}

  private record TimeoutPassed() implements Command {}

  /**
   * The input of a plan.
   *
   * @param state has a ring and the staged changes
   * @param fencedReplicas see {@link RingState#fencedReplicas}
   * @param others the gossip actors of the other reachable nodes, members or joining
   * @param own the plan inputs of this node
   * @param then receives the plan and the nodes that have answered; must not block
   * @param replyTo receives a refusal if no plan is possible
   */
  record Request(
      RingState state,
      int fencedReplicas,
      List<ActorRef<RingGossip.Command>> others,
      CompletionStage<PlanInputsReply> own,
      BiConsumer<MembershipPlan, Set<NodeId>> then,
      ActorRef<Outcome> replyTo) {}

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Map<NodeId, PlanInputsReply> replies = new HashMap<>();
  private final Request request;

  static Behavior<Command> create(Request request) {
    return Behaviors.setup(context -> new PlanBuilder(context, request));
  }

  private PlanBuilder(ActorContext<Command> context, Request request) {
    super(context);
    this.request = request;
    ActorRef<PlanInputsReply> adapter =
        context.messageAdapter(PlanInputsReply.class, InputsReceived::new);
    request.own().thenAccept(adapter::tell);
    for (ActorRef<RingGossip.Command> each : request.others())
      each.tell(new GetPlanInputs(adapter));
    context.scheduleOnce(TIMEOUT, context.getSelf(), new TimeoutPassed());
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(InputsReceived.class, this::onInputsReceived)
        .onMessage(TimeoutPassed.class, this::onTimeoutPassed)
        .build();
  }

  private Behavior<Command> onInputsReceived(InputsReceived message) {
    replies.put(message.inputs().from(), message.inputs());
    return replies.size() <= request.others().size() ? this : finish();
  }

  private Behavior<Command> onTimeoutPassed(TimeoutPassed message) {
    return finish();
  }

  private Behavior<Command> finish() {
    SortedMap<NodeId, PlanInputs.Report> reports = new TreeMap<>();
    replies.forEach((node, inputs) -> reports.put(node, inputs.report()));
    long rate =
        replies.values().stream()
            .mapToLong(each -> each.holdings().bytesPerSecond())
            .max()
            .orElse(0);
    RingState state = request.state();
    try {
      request
          .then()
          .accept(
              MembershipPlan.of(
                  state.ring().orElseThrow(),
                  state.staged().inOrder(),
                  new PlanInputs(reports, rate, request.fencedReplicas())),
              Set.copyOf(replies.keySet()));
    } catch (IllegalArgumentException e) {
      request.replyTo().tell(Refused.because(e.getMessage()));
    }
    return Behaviors.stopped();
  }
}
