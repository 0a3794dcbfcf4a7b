package io.gramme.request.consensus;

import io.gramme.request.consensus.ConsensusProtocol.Message;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The actor at which the messages of peers reach the {@link ConsensusRequests} of a node. */
public final class ConsensusInbox extends AbstractBehavior<Message> {

  /** The name under which peers find the actor. */
  public static final String PATH = "consensus";

  private final ConsensusRequests requests;

  public static Behavior<Message> create(ConsensusRequests requests) {
    return Behaviors.setup(context -> new ConsensusInbox(context, requests));
  }

  private ConsensusInbox(ActorContext<Message> context, ConsensusRequests requests) {
    super(context);
    this.requests = requests;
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
