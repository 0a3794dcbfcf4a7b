package io.gramme.changes;

import io.gramme.changes.ChangeProtocol.ReadChanges;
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

  public static Behavior<ReadChanges> create(LogResponder responder) {
    return Behaviors.setup(context -> new LogServer(context, responder));
  }

  private LogServer(ActorContext<ReadChanges> context, LogResponder responder) {
    super(context);
    this.responder = responder;
  }

  @Override
  public Receive<ReadChanges> createReceive() {
    return newReceiveBuilder().onMessage(ReadChanges.class, this::onReadChanges).build();
  }

  private Behavior<ReadChanges> onReadChanges(ReadChanges read) {
    responder.respond(read, read.replyTo()::tell);
    return this;
  }
}
