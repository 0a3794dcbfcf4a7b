package io.gramme.request.consensus;

import io.gramme.request.consensus.ConsensusProtocol.Message;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The actor at which the messages of peers reach the {@link ConsensusRequests} of a node. */
public final class ConsensusInbox extends AbstractBehavior<Message> {

  /** The name under which peers find the actor. */
  public static final String PATH = "consensus";

  /** The time for which a node that stops waits for forwarded requests. */
  private static final long STOP_SECONDS = 2;

  private final ConsensusRequests requests;

  public static Behavior<Message> create(ConsensusRequests requests) {
    return Behaviors.setup(context -> new ConsensusInbox(context, requests));
  }

  private ConsensusInbox(ActorContext<Message> context, ConsensusRequests requests) {
    super(context);
    this.requests = requests;
    CoordinatedShutdown.get(context.getSystem())
        .addTask(
            CoordinatedShutdown.PhaseServiceRequestsDone(),
            "forwarded-requests",
            () ->
                requests
                    .stop()
                    .toCompletableFuture()
                    .thenApply(ended -> Done.getInstance())
                    .completeOnTimeout(Done.getInstance(), STOP_SECONDS, TimeUnit.SECONDS));
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onMessage).build();
  }

  private Behavior<Message> onMessage(Message message) {
    requests.onMessage(message);
    return this;
  }
}
