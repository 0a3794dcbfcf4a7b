package io.gramme.replica.changes;

import io.gramme.replica.changes.ChangeProtocol.ReadChanges;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.MailboxSelector;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The actor of a {@link LogResponder}. It runs on a dispatcher that permits blocking calls. */
public final class LogServer extends AbstractBehavior<ReadChanges> {

  /** The name under which peers find the actor. */
  public static final String PATH = "change-logs";

  /**
   * The mailbox of the actor. Pages keep asking while a read waits for the disk. A full mailbox
   * drops their requests, and they continue as without a silent member.
   */
  public static final MailboxSelector MAILBOX = MailboxSelector.bounded(16_384);

  private final LogResponder responder;
  private final Consumer<ReadChanges> listener;

  /**
   * @param listener receives each request, on the actor's thread
   */
  public static Behavior<ReadChanges> create(
      LogResponder responder, Consumer<ReadChanges> listener) {
    return Behaviors.setup(context -> new LogServer(context, responder, listener));
  }

  private LogServer(
      ActorContext<ReadChanges> context, LogResponder responder, Consumer<ReadChanges> listener) {
    super(context);
    this.responder = responder;
    this.listener = listener;
  }

  @Override
  public Receive<ReadChanges> createReceive() {
    return newReceiveBuilder().onMessage(ReadChanges.class, this::onReadChanges).build();
  }

  private Behavior<ReadChanges> onReadChanges(ReadChanges read) {
    responder.respond(read, read.replyTo()::tell);
    listener.accept(read);
    return this;
  }
}
