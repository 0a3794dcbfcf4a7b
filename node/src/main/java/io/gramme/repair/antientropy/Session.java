package io.gramme.repair.antientropy;

import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.repair.ActorHost;
import io.gramme.repair.Host;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The actor of one anti-entropy session. It hosts a {@link SessionRunner}. */
final class Session extends AbstractBehavior<Session.Command> {

  sealed interface Command {}

  /** A replica replied. */
  record Replied(VnodeProtocol.Reply reply) implements Command {}

  /** The peer became unreachable. */
  record PeerLost() implements Command {}

  private record CallbackDue(Runnable callback) implements Command {}

  private final SessionRunner runner;

  /**
   * @param vnodes returns the ref of the vnodes of this node or of the peer
   */
  static Behavior<Command> create(
      SessionRunner.Request request,
      ThisNode node,
      Function<NodeId, ActorRef<VnodeProtocol.Command>> vnodes,
      ActorRef<Admission.Command> admission) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          Host host = new ActorHost<>(context, timers, CallbackDue::new, node, vnodes, admission);
          return new Session(context, new SessionRunner(host, request)).start();
        }));
  }

  private Session(ActorContext<Command> context, SessionRunner runner) {
    super(context);
    this.runner = runner;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Replied.class, this::onReplied)
        .onMessage(PeerLost.class, this::onPeerLost)
        .onMessage(CallbackDue.class, this::onCallbackDue)
        .onSignal(PostStop.class, this::onPostStop)
        .build();
  }

  private Behavior<Command> start() {
    runner.begin();
    return next();
  }

  private Behavior<Command> onReplied(Replied message) {
    runner.onReply(message.reply());
    return next();
  }

  private Behavior<Command> onPeerLost(PeerLost message) {
    runner.onPeerLost();
    return next();
  }

  private Behavior<Command> onCallbackDue(CallbackDue message) {
    message.callback().run();
    return next();
  }

  private Behavior<Command> onPostStop(PostStop signal) {
    runner.endTurn();
    return this;
  }

  private Behavior<Command> next() {
    return runner.isFinished() ? Behaviors.stopped() : this;
  }
}
